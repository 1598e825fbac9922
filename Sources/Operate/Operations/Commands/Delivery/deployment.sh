# Plans, applies and verifies a deployment, with any delivery method.
# Each delivery method (cloudformation.sh, terraform.sh or aws-cli.sh, with the parts that follow it) defines these functions:
#   load_deployment              looks up what is deployed, and exits if it belongs to another cluster
#   is_deployed                  whether load_deployment has found anything
#   plan_deploy                  plans to create or update the resources of the rendered files
#   deploy                       applies that plan, and replaces no instance
#   plan_restore_deploy SOURCES  plans and checks as much of a deployment as is possible before the restored volumes exist
#   prepare_restore              applies the part of that plan that needs no stopped Kafka
#   resume_deployment            lets the brokers start that the deployment of an interrupted restore is still waiting for
#   check_network                looks up the cluster's security group, and exits if another one has its name
#   successor_groups BROKER      prints the security groups of its next instance, unless the launch template alone decides
#   prepare_successors BROKERS   exits if EC2 would reject their next instances, and records what those must keep
#   plan_instances BROKERS       plans launch_instances
#   launch_instances BROKERS     gives each a running instance, unless an Auto Scaling group does
#   create_volumes BROKERS       gives each a blank volume if it has none, unless `deploy` or the launch template does
#   have_rendered_size           whether the data volumes that this script enlarges have the profile's size
#   plan_volume_release BROKERS  plans to stop tracking their data volumes, which are about to be set aside
#   release_volumes              applies that plan
#   plan_destroy                 plans to delete everything but the data, and sets `own_groups` to the Auto Scaling groups among it
#   destroy INSTANCES            applies that plan
#   verify_destroy               exits if a resource is left

# What the saved change set or Terraform plan depends on, at the time of planning.
planned_inputs=''
deployment_inputs() { echo "held: $held, volumes: $(volumes broker,id)"; }

# plan_deployment BROKERS: plans `apply`.
plan_deployment() {
  local outdated
  load_deployment
  check_volumes
  check_connector_role
  check_ca_exists
  plan_ca
  plan_deploy
  plan_deployment_risks
  plan_backup_tags
  plan_requirements
  plan_restore_tag_removal
  plan_new_instances "$1"
  warn_of_removed_brokers
  outdated=$(outdated_own_templates "$BROKERS" | sort -u | paste -sd ';' -)
  if [ "$outdated" ]; then plan_step "Warning: $outdated. Update it yourself, or a replacement would not get the rendered files."; fi
  planned_inputs=$(deployment_inputs)
}

check_volumes() {
  check_unambiguous "$blank_volumes"
  check_zones "$(volumes broker,id,zone)"
}

# `render` keeps the hop limit of running connectors, but a job may render into an empty directory.
check_connector_role() {
  local broker row limit
  for broker in $CONNECT_WITHOUT_ROLE; do
    row=$(next_template "$broker") || exit
    limit=${row:+$(describe_template $row 'LaunchTemplateData.[MetadataOptions.HttpPutResponseHopLimit]')} || exit
    [[ $limit != [2-9]* ]] || fail "the connectors of broker $broker can use its IAM role, and would lose it. Set" \
      "instance.metadata_hop_limit to 2 to keep that, or else to 1, and render again."
  done
}

# With `identity: volume`, a new instance claims any free data volume in its zone.
warn_of_removed_brokers() {
  local left
  left=$(volumes id "broker!=$BROKERS" | xargs)
  [[ $left && $IDENTITY = volume ]] || return 0
  plan_step "Warning: a new instance could claim $left instead of its own volume, and then not start. The profile no longer has their" \
    "brokers. Once those hold no partitions, run: aws ec2 delete-tags --region $REGION --tags Key=kafka-broker-id --resources $left"
}

plan_new_instances() {
  local broker
  for broker in $(nodes broker "broker=$1" "broker=$(missing_brokers)"); do
    plan_step "Launch an instance of type $(node "$broker" type) for broker $broker."
  done
  plan_instances "$1"
}

# apply BROKERS: deploys the rendered files, and gives these brokers an instance. It replaces none. If the command has changed the data
# volumes, or deploys a second time, the deployment is planned again, and may then destroy only what the approved plan showed.
apply() {
  [ "$planned_inputs" = "$(deployment_inputs)" ] || plan_deployment "$1"
  planned_inputs=''
  tag_cluster_id
  remember_identity
  save_grants
  deploy
  # A stack or module also deploys without the CA, but no new instance would start.
  create_ca
  launch_instances "$1"
  remember "up $BROKERS"
  forget_lines '^retention '
  remember "$(retention_line)"
  load_resources
  update_backup_tags
  record_requirements
  remove_restore_tags
}

verify_deployment() {
  local directory
  verify has_deployment
  for directory in $(nodes directory | uniq); do verify has_rendered_template "$(nodes broker "directory=$directory" | first)"; done
  verify have_rendered_size
  verify_volume_tags ''
}

# verify_volume_tags ADVICE
verify_volume_tags() {
  verify --advice "$1" has_recorded_requirements
  if [ "$BACKUP_TAG" ]; then verify --advice "$1" are_backed_up; fi
}

has_deployment() {
  load_deployment
  is_deployed || unmet "AWS does not list the deployed resources"
}
