#!/bin/bash
# Prints a value from the instance metadata service.
instance_metadata() {
  query_metadata "$1" || fail "the instance metadata service did not return $1."
}

# Returns 22, curl's status for an HTTP error, if the service has no such value. IMDSv2 requires a token.
query_metadata() {
  local url=http://169.254.169.254/latest token
  token=$(curl -sfm 5 --noproxy '*' -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' $url/api/token) || return 1
  curl -sfm 5 --noproxy '*' -H "X-aws-ec2-metadata-token: $token" "$url/meta-data/$1"
}
