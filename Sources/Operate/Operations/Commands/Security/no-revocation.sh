# A cluster without `security` has no users or ACLs to revoke.
dropped_grants=''
plan_revocation() { :; }
save_grants() { :; }
revoke_dropped() { :; }
