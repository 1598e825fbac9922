#!/bin/bash
DEPLOYMENT="The resources in the Terraform state will be destroyed"

# Sets `state` to the resource addresses in the Terraform state.
load_deployment() {
  terraform -chdir=terraform init -input=false > /dev/null
  state=$(or_empty 'No state file was found' terraform -chdir=terraform state list)
  [[ -z $INSTANCES || $state = *aws_autoscaling_group* ]] ||
    fail "the cluster is running, but its Terraform state is missing. Restore terraform/terraform.tfstate or configure its backend."
}

deploy() {
  local broker address volume plan arguments='' apply_arguments=" ${TF_CLI_ARGS_apply-} " status=0
#if claims
  # Import data volumes that are missing from the state, as after a delete or restore. In kafka-cloud-init 0.1 their addresses had no module
  # prefix.
  for broker in $BROKERS; do
    address=aws_ebs_volume.broker_$broker
    volume=$(volumes id "broker=$broker" | first)
    if [ "$volume" ] && ! grep -qxE "(module\.kafka\.)?$address" <<< "$state"; then
      terraform -chdir=terraform import -input=false "module.kafka.$address" "$volume" >&2
    fi
  done
#endif
#if shared-authority
  local key
  address=module.kafka.aws_kms_key.authority
  if [ "$AUTHORITY_KEY" = "alias/kafka-$CLUSTER" ] && ! grep -qxF "$address" <<< "$state"; then
    key=$(find_retained_key)
    if [ "$key" ]; then terraform -chdir=terraform import -input=false "$address" "$key" >&2; fi
  fi
#endif
  # Untaint the Auto Scaling groups: after a timeout, Terraform would otherwise replace all of them at once.
  for address in $(grep aws_autoscaling_group <<< "$state"); do
    ignore_error 'not tainted' terraform -chdir=terraform untaint "$address"
  done
#if volume-identity
  # -target cannot delay a single broker, because the shared Auto Scaling group depends on every volume.
  if [ "$held" ] && [ "$INSTANCES" ]; then return; elif [ "$held" ]; then confirm_unordered_start; fi
#else
  if [ "$held" ]; then arguments=$(nodes broker "broker!=$held" | sed 's/^/-target=module.kafka.aws_autoscaling_group.broker_/'); fi
#endif
#if latest-image
  if [ "$new_image" ]; then arguments=$(select_rows 'name path address' address <<< "$IMAGES" | sed 's/^/-replace=/'); fi
#endif
  # Pass TF_CLI_ARGS_apply to `terraform plan`, because `terraform apply` rejects planning options with a saved plan.
  TF_CLI_ARGS_plan="${TF_CLI_ARGS_plan-}${apply_arguments// -auto-approve / }" \
    terraform -chdir=terraform plan -input=false -detailed-exitcode -out="$scratch/plan" $arguments >&2 || status=$?
  [ $status = 0 ] || [ $status = 2 ] || fail "terraform plan failed. Fix the error shown above, then run this command again."
  plan=$(terraform -chdir=terraform show -no-color "$scratch/plan")
  if grep -E 'aws_ebs_volume\.broker_.* (will|must) be (destroyed|replaced)' <<< "$plan" >&2; then
    fail "this plan would destroy data volumes, so it was not applied. If their addresses changed, add a \`moved\` block."
  fi
  if [ $status = 2 ] && [[ $apply_arguments != *" -auto-approve "* ]]; then confirm "Apply this plan?"; fi
  TF_CLI_ARGS_apply='' while_watching terraform -chdir=terraform apply -input=false "$scratch/plan" ||
    fail "terraform apply failed. Fix the error shown above, then run this command again."
}

# remove_from_state PATTERN: removes matching resources from the Terraform state, without deleting them in AWS.
remove_from_state() {
  local addresses
  addresses=$(grep -E "$1" <<< "$state") || return 0
  terraform -chdir=terraform state rm $addresses >&2
}

destroy() {
  remove_from_state 'aws_ebs_volume|aws_kms_key'
  terraform -chdir=terraform destroy -auto-approve >&2 ||
    fail "terraform destroy failed. Fix the error shown above, then run this command again."
}
