#!/bin/bash
# Classifies the cluster in the current directory: evidence.sh EVIDENCE...
# Prints "STATE OWNERSHIP", then the brokers whose volume counts as lost. The answers of `aws` have the columns that the script asks for.
# shellcheck disable=SC2034,SC2154  # the variables of cluster.sh
set -eu
evidence=" $* "
has() { [[ $evidence = *" $1 "* ]]; }
# either EVIDENCE VALUE [DEFAULT]
either() { if has "$1"; then echo "$2"; else echo "${3-None}"; fi; }
answer() { if has "$1"; then printf '%b\n' "$2"; fi; }

eval "$(sed '/^cd /d; /^# ==> on-node.sh/,$d' cluster.sh)"
CLUSTER_ID=$(either no-id '' "$CLUSTER_ID") CLAIMS=$(either no-claims '' yes) SHIPPED_NAME=$(either shipped yes '')
OWN_IDS=${CLUSTER_ID:-None} VPC=vpc-1
present=$(either partial '1 2' '1 2 3')

rm -f launched-in prepared-in
if has prepared-in; then echo "resource shop vpc vpc-1" > prepared-in; fi
if has recorded-volumes; then printf 'resource shop volume vol-%s\n' 1 2 3 >> prepared-in; fi
if has copied-history; then printf 'resource other volume vol-%s\n' 1 2 3 >> prepared-in; fi
if has prepared-second; then echo 'resource shop history found' >> prepared-in; fi
if has remnant; then echo 'resource shop remnant snap-1' >> prepared-in; fi
if has launched-in; then either interrupted '1 us-east-1' 'up 1 2 3' > launched-in; fi
if has recorded-network; then printf 'resource shop %s\n' 'vpc vpc-1' 'security-group sg-1' >> launched-in; fi
if has two-recorded; then printf 'resource shop volume vol-%s\n' 1 2 >> prepared-in; fi
if has complete; then echo 'resource shop history complete' >> prepared-in; fi

aws() {
  local broker
  case $* in
    *describe-volumes*tag:kafka-cluster*)
      for broker in $present; do
        answer volumes "$(either no-broker-tags None "$broker") vol-$broker $(either attached i-9) available us-east-1a 100 2026-01-02 gp3 1 1 \
          $OWN_IDS None $(either launch-tag "$REQUIRES") $(either set-aside "old/$broker/2026")"
      done ;;
    *describe-volumes*Name=volume-id*) answer no-tags vol-3 ;;
    *describe-volumes*--volume-ids*) echo "kafka-${4#vol-}.$(either other-hosts other shop).internal" ;;
    *describe-instances*instance-state-name*)
      for broker in $present; do
        answer instances "$broker i-$broker running 10.0.0.$broker m5.large None us-east-1a $OWN_IDS 2026-01-03 ami-1 subnet-1 \
          $(either other-vpc vpc-2 vpc-1) vol-$broker None $(either other-group sg-2 sg-1)"
      done ;;
    *describe-instances*) answer terminated 2026-01-03 && answer terminated-earlier 2026-01-01 ;;
    *describe-instance-attribute*)
      either other-hosts '# kafka-cloud-init: broker 1 of shop, kafka.other.internal' "$(< brokers/user-data.yaml)" | base64 ;;
    *describe-snapshots*)
      if has denied; then echo UnauthorizedOperation >&2 && return 254; fi
      if has failing; then echo InternalError >&2 && return 254; fi
      answer snapshot "1 snap-1 2026-01-03 100 vol-1 completed shop $OWN_IDS None None None"
      answer final-snapshot "1 snap-2 2026-01-04 100 vol-1 completed None $OWN_IDS 2026-01-04 None None" ;;
    *describe-auto-scaling-groups*) answer group shop-brokers ;;
    *describe-security-groups*) answer security-group "$OWN_IDS" ;;
    *list-hosted-zones-by-vpc*) printf '%s\n' None 'shop.internal. Z1' ;;
    *get-hosted-zone*) echo "shop.internal. vpc-1 $(either shared-zone Company "$ZONE_COMMENT")" ;;
    *list-resource-record-sets*) answer dns-record 'kafka-1.shop.internal.\t60\t10.0.0.1' && answer only-wildcard '*.shop.internal.\t5\t192.0.2.1' ;;
    *) fail "unexpected call: $*" ;;
  esac
}

# `name` is unset, so this fails if an answer depends on the command.
load_resources
classify_cluster
xargs <<< "$cluster_state $ownership $(lost_brokers)"
