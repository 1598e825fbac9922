# Stands in for ca-parameter.sh, for a cluster without a CA in Parameter Store.
require_ca() { :; }
check_ca_exists() { :; }
plan_ca() { :; }
create_ca() { :; }
plan_ca_key() { :; }
ensure_ca_key() { :; }
find_retained_key() { :; }
enable_retained_key() { :; }
