# Deploys with Terraform.
# Terraform must never destroy these. Before a delete they are removed from its state.
RETAINED_ADDRESSES='aws_ebs_volume[.]|aws_kms_key'
export TF_VAR_ignores_pending_restore=true

# Sets `state` to the resource addresses in the Terraform state.
load_deployment() {
  local blocks
  terraform -chdir=terraform init -input=false > /dev/null
  state=$(or_empty 'No state file was found' terraform -chdir=terraform state list)
  [[ -z $INSTANCES || $state = *aws_autoscaling_group* ]] ||
    fail "the cluster is running, but its Terraform state is missing. Restore terraform/terraform.tfstate or configure its backend."
  if [[ $NAMES_CLIENTS || ${TF_VAR_clients+set} ]]; then return; fi
  blocks=$(admitted_blocks) || exit
  if [[ $blocks || $AWAITS_CLIENTS ]]; then export TF_VAR_clients=$blocks; fi
}

# Prints the CIDR blocks that the variable `clients` has admitted, separated by commas. A .tfvars file overrides the result.
admitted_blocks() {
  if [[ $state != *_clients* ]]; then return; fi
  terraform -chdir=terraform show -no-color | awk -F '"' '
    /^# / { rank = /_from_clients(\[0\])?:/ ? 1 : /_from_more_clients/ ? 2 : 0 }
    rank && /^    cidr_ipv4 / && $2 { print rank, $2 }' | sort | awk '!seen[$2]++ {print $2}' | paste -sd , -
}

is_deployed() { [[ $state = *aws_autoscaling_group* ]]; }

# Sets `tracked` to one row for each resource in the state: its address, its ID and `tainted` if it is, separated by tabs.
load_tracked() {
  tracked=''
  if [ -z "$state" ]; then return; fi
  tracked=$(terraform -chdir=terraform show -no-color | awk '
    /^# / { is_tainted = sub(/: \(tainted\)$/, ""); sub(/:$/, ""); address = substr($0, 3) }
    /^    id += / && address !~ /(^|\.)data\./ { split($0, parts, "\""); print address "\t" parts[2] "\t" (is_tainted ? "tainted" : "") }')
}

tracked_id() { awk -F '\t' -v address="$1" '$1 == address {print " (" $2 ")"}' <<< "$tracked"; }

# Sets `saved_plan` to the file of a Terraform plan, or to nothing if there is nothing to deploy.
plan_deploy() {
  local repairs arguments='' apply_arguments=" ${TF_CLI_ARGS_apply-} " status=0
  saved_plan=''
  plan_removed_brokers
  # Terraform treats a key that is pending deletion as missing, so this needs an approval of its own before Terraform can plan.
  if [ "$(planned_ids enable '')" ] && ! is_dry_run; then
    is_approved || confirm_exception "The CA's KMS key $(planned_ids enable '') is disabled or pending deletion. Enable it, so that Terraform can plan?"
    enable_retained_key
  fi
  load_tracked
  repairs=$(list_state_repairs)
  if [ "$repairs" ]; then
    repair_state "$repairs"
    if is_dry_run; then plan_step "Apply a Terraform plan, which can be computed only after that." && return; fi
  fi
  if [[ $held && $IDENTITY = volume ]]; then
    # -target cannot delay a single broker, because the shared Auto Scaling group depends on every volume.
    if [ "$INSTANCES" ]; then return; fi
    plan_unordered_start
  elif [ "$held" ]; then
    arguments=$(nodes broker "broker!=$held" | sed 's/^/-target=module.kafka.aws_autoscaling_group.broker_/')
  fi
  if [ "$new_image" ]; then arguments=$(select_rows 'name path address' address <<< "$IMAGES" | sed 's/^/-replace=/'); fi
  saved_plan=$scratch/terraform.plan
  if [[ $CLAIMS && $WITHHELD_VOLUMES ]]; then write_override; else remove_override; fi
  terraform_plan -detailed-exitcode -out="$saved_plan" $arguments >&2 || status=$?
  remove_override
  [ $status = 0 ] || [ $status = 2 ] || fail "terraform plan failed. Fix the error shown above, then run this command again."
  plan_terraform_changes
  if [ "$state" ]; then plan_terraform_risks; fi
  if [[ $apply_arguments = *" -auto-approve "* ]]; then needs_approval=''; elif [ $status = 2 ]; then needs_approval=yes; fi
}

# Keeps Terraform from tagging the volumes that a restore withholds. A saved plan includes its configuration, so the file is needed only
# for planning. Its list replaces the module's ignore_changes (Terraform's documentation, "Override Files").
OVERRIDE_FILE=terraform/kafka/restore_override.tf
exit_hooks+=' remove_override'
write_override() {
  printf 'resource "aws_ebs_volume" "broker_%s" {\n  lifecycle {\n    ignore_changes = [tags, tags_all, final_snapshot, kms_key_id]\n  }\n}\n' \
    $(volumes broker "id=$WITHHELD_VOLUMES") > $OVERRIDE_FILE
}
remove_override() { rm -f $OVERRIDE_FILE; }

# Passes TF_CLI_ARGS_apply, because `terraform apply` rejects planning options with a saved plan.
terraform_plan() {
  local arguments=" ${TF_CLI_ARGS_apply-} "
  TF_CLI_ARGS_plan="${TF_CLI_ARGS_plan-}${arguments// -auto-approve / }" terraform -chdir=terraform plan -input=false "$@"
}

# Prints the Terraform commands that bring the state up to date with AWS.
list_state_repairs() {
  local broker volume key address=module.kafka.aws_kms_key.authority
  # Import data volumes that are missing from the state, as after a delete or restore. In kafka-cloud-init 0.1 their addresses had no module
  # prefix.
  for broker in ${CLAIMS:+$BROKERS}; do
    volume=$(volumes id "broker=$broker" | first)
    if [ "$volume" ] && ! grep -qxE "(module\.kafka\.)?aws_ebs_volume\.broker_$broker" <<< "$state"; then
      echo "import -input=false module.kafka.aws_ebs_volume.broker_$broker $volume"
    fi
  done
  if [ "$AUTHORITY_KEY" = "alias/kafka-$CLUSTER" ] && ! grep -qxF "$address" <<< "$state"; then
    key=$(find_retained_key) || exit
    if [ "$key" ]; then echo "import -input=false $address $key"; fi
  fi
  # Untaint the Auto Scaling groups: after a timeout, Terraform would otherwise replace all of them at once.
  awk -F '\t' '$1 ~ /aws_autoscaling_group/ && $3 {print "untaint", $1}' <<< "$tracked"
}

# repair_state COMMANDS: changes only the Terraform state. It must happen while planning, because Terraform plans from the state.
repair_state() {
  local command
  while read -r -u 3 command; do
    plan_step "Update the Terraform state: terraform ${command/ -input=false/}."
    is_dry_run || terraform -chdir=terraform $command >&2
  done 3<<< "$1"
}

# Prints "VERB ADDRESS" for each change in the saved plan. The phrases are from Terraform's internal/command/jsonformat/plan.go.
terraform_changes() {
  terraform -chdir=terraform show -no-color "$saved_plan" | sed -nE '
    s/^  # (.*) will be created$/Create \1/p
    s/^  # (.*) will be updated in-place$/Update \1/p
    s/^  # (.*) \(deposed object .*\) will be destroyed$/Delete \1/p
    s/^  # (.*) will be destroyed$/Delete \1/p
    s/^  # (.*) is tainted, so (it )?must be replaced$/Replace \1/p
    s/^  # (.*) (must|will) be replaced.*/Replace \1/p'
}

plan_terraform_changes() {
  local changes verb address
  changes=$(terraform_changes)
  if grep -E '^(Delete|Replace) .*aws_ebs_volume\.broker_' <<< "$changes" >&2; then
    fail "this plan would destroy data volumes, so it was not applied. If their addresses changed, add a \`moved\` block."
  fi
  while read -r verb address; do
    case $verb in
      Create | Update) plan_step "$verb $address$(tracked_id "$address")." ;;
      Delete | Replace) plan_action delete "$address" "$verb $address$(tracked_id "$address")." ;;
    esac
  done <<< "$changes"
}

# Reads the attributes that the saved plan changes: "+ NAME = NEW", "~ NAME = OLD -> NEW" or "- NAME = OLD -> null".
plan_terraform_risks() {
  local attributes address attribute old new
  attributes=$(terraform -chdir=terraform show -no-color "$saved_plan" |
    awk '/^  # [^(]/ { address = $2 } /^ +[-+~] [a-z_0-9]+ += / { gsub(/"/, ""); print address, $2, $4, ($5 == "->" ? $6 : $4) }')
  while read -r address attribute old new; do
    case $address/$attribute in
      *aws_ebs_volume.broker_*/size) [ "$new" = null ] || check_not_shrunk "$address" "$old" ;;
      *aws_dlm_lifecycle_policy.*/interval) if [[ $old != "$new" && $new != null ]]; then plan_backup_days "$old"; fi ;;
      *_from_nodes/*) ;;
      *_ingress_rule.port_*/cidr_ipv4 | *_ingress_rule.port_*/prefix_list_id | *_ingress_rule.port_*/referenced_security_group_id)
        address=${address#*.port_}
        if [ "$new" != null ]; then plan_risk "OPEN port ${address%%_*} to $new."; fi
        if [ "$old" != "$new" ]; then plan_closing "${address%%_*}" "$old"; fi ;;
      */policy_arn) if [[ " $POLICIES " = *" $new "* ]]; then plan_risk "The nodes GET ACCESS to AWS through the policy $new."; fi ;;
    esac
  done <<< "$attributes"
}

# Plans to delete the module's resources that the rendered files lack.
plan_restore_deploy() {
  local rendered address source size
  while read -r _ source size; do check_not_shrunk "$source" "$size"; done <<< "$1"
  # A full plan would refuse to replace a volume whose zone has changed.
  terraform_plan -refresh-only > /dev/null || fail "terraform plan failed. Fix the error shown above, then run this command again."
  # The deployment imports the restored volumes, and the CA's key if the files still use it.
  plan_state_removal "$RETAINED_ADDRESSES"
  load_tracked
  rendered=$(awk -F '"' '/^    "/ {type = $2} /^      "/ {print "module.kafka." type "." $2}' terraform/kafka/main.tf.json)
  while read -r address; do
    if [[ $address != module.kafka.* ]] || grep -qxF "${address%%\[*}" <<< "$rendered"; then continue; fi
    plan_action delete "$address" "Delete $address$(tracked_id "$address")."
  done <<< "$(grep -vE "$RETAINED_ADDRESSES|(^|\.)data\." <<< "$state")"
}

deploy() {
  if [ -z "$saved_plan" ]; then return; fi
  while_watching apply_saved_plan || fail "terraform apply failed. Fix the error shown above, then run this command again."
}

apply_saved_plan() {
  local changes
  changes=$(terraform_changes) || return
  apply_terraform_plan "$saved_plan" "$(sed -nE 's/^(Delete|Replace) //p' <<< "$changes")"
}

# An apply ends with the command that runs it.
resume_deployment() { :; }

# The module creates and enlarges the volumes.
create_volumes() { :; }
have_rendered_size() { :; }

# plan_state_removal PATTERN: plans to remove matching resources from the Terraform state, without deleting them in AWS.
plan_state_removal() {
  local addresses
  addresses=$(grep -E "$1" <<< "$state" | paste -sd ' ' -) || return 0
  plan_action forget "$addresses" "Remove these resources from the Terraform state, so that Terraform leaves them alone: $addresses."
}

plan_volume_release() { if [ "$1" ]; then plan_state_removal "aws_ebs_volume\.broker_(${1// /|})\$"; fi; }
release_volumes() { if [ "$(planned_ids forget '')" ]; then remove_from_state "$(planned_ids forget '')"; fi; }

# Terraform cannot plan a destroy while the state has protected volumes, so the plan is made from the state.
plan_destroy() {
  local address zone
  plan_state_removal "$RETAINED_ADDRESSES"
  load_tracked
  for zone in $(awk -F '\t' '$1 ~ "aws_route53_zone" {print $2}' <<< "$tracked"); do check_zone_unshared "$zone"; done
  own_groups=$(awk -F '\t' '$1 ~ /aws_autoscaling_group/ {print $2}' <<< "$tracked")
  while read -r address; do
    plan_action delete "$address" "Delete $address$(tracked_id "$address")."
  done <<< "$(grep -vE "$RETAINED_ADDRESSES|(^|\.)data\." <<< "$state")"
  if [ "$PRIVATE_ZONE" ]; then plan_step "Delete all DNS records in the hosted zone $PRIVATE_ZONE, including any that you added."; fi
}

destroy() {
  local arguments=${TF_CLI_ARGS_destroy-}
  release_volumes
  saved_plan=$scratch/terraform.plan
  # Pass TF_CLI_ARGS_destroy, which may hold the user's variables.
  if ! TF_CLI_ARGS_plan=${arguments//-auto-approve/} \
    terraform -chdir=terraform plan -destroy -input=false -out="$saved_plan" >&2 || ! apply_saved_plan >&2; then
    fail "terraform destroy failed. Fix the error shown above, then run this command again."
  fi
}
