#!/bin/bash
# Creates an IAM role and instance profile for each policy file. IAM is global, so a cluster in another region may use the same names.
make_roles() {
  local policy role partition region
  partition=$(aws sts get-caller-identity --query Arn | cut -d : -f 2)
  for policy in iam/policy*.json; do
    role=$(role_of "$policy")
    region=$(region_of "$role") || exit
    [ "${region:-$REGION}" = "$REGION" ] ||
      fail "Role $role belongs to another cluster named $CLUSTER, in $region. Rename this cluster."
  done
  for policy in iam/policy*.json; do
    role=$(role_of "$policy")
    ignore_error EntityAlreadyExists aws iam create-role --role-name "$role" --assume-role-policy-document file://iam/trust.json \
      --description "For $CLUSTER in $REGION"
    aws iam put-role-policy --role-name "$role" --policy-name boot \
      --policy-document "$(sed "s/:\*:ACCOUNT:/:$REGION:ACCOUNT:/; s/:ACCOUNT:/:$ACCOUNT:/; s/arn:aws:/arn:$partition:/" "$policy")"
    ignore_error EntityAlreadyExists aws iam create-instance-profile --instance-profile-name "$role"
    ignore_error LimitExceeded aws iam add-role-to-instance-profile --instance-profile-name "$role" --role-name "$role"
  done
  # Wait for new roles to become visible to EC2.
  if [ -z "$INSTANCES" ]; then sleep 15; fi
}

role_of() { basename "kafka-$CLUSTER${1#iam/policy}" .json; }

# region_of ROLE: prints the region of the cluster that owns the role. Older roles have it only in their policy, not their description.
region_of() {
  local text
  text=$(or_empty NoSuchEntity aws iam get-role --role-name "$1" --query Role.Description) || exit
  if [[ $text = "For $CLUSTER in "* ]]; then
    echo "${text##* }"
  elif [ "$text" ]; then
    text=$(or_empty NoSuchEntity aws iam get-role-policy --role-name "$1" --policy-name boot --query PolicyDocument --output json) || exit
    sed -nE 's/.*"arn:[^:]*:[^:]*:([a-z0-9-]+):.*/\1/p' <<< "$text" | head -n 1
  fi
}

# Deletes the cluster's roles, except roles that belong to a cluster in another region.
remove_roles() {
  local policy role region
  for policy in iam/policy*.json; do
    role=$(role_of "$policy")
    region=$(region_of "$role") || exit
    if [ "${region:-$REGION}" != "$REGION" ]; then continue; fi
    ignore_error NoSuchEntity aws iam remove-role-from-instance-profile --instance-profile-name "$role" --role-name "$role"
    ignore_error NoSuchEntity aws iam delete-instance-profile --instance-profile-name "$role"
    ignore_error NoSuchEntity aws iam delete-role-policy --role-name "$role" --policy-name boot
    ignore_error NoSuchEntity aws iam delete-role --role-name "$role"
  done
}
