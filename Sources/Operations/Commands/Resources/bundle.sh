#!/bin/bash
## upload-bundle [--dry-run]
##   Upload bundle.sh to Parameter Store. It holds the files that do not fit into the user-data. If you paste the user-data yourself,
##   run this after each render and before you launch instances. `launch`, `roll`, a stack and a Terraform module store it themselves.
run_upload-bundle() {
  [ -e bundle.sh ] || fail "This cluster has no bundle: everything fits into its user-data."
  if [ -z "$UPLOADS_BUNDLE" ]; then
    echo "Nothing was uploaded: deploying the stack or module stores the bundle. To paste the user-data, add launch-template to delivery."
    return
  fi
  lock_cluster
  load_resources
  plan_bundle
  review_plan
  upload_bundle
  verify is_bundle_uploaded
  echo "Uploaded bundle.sh to $BUNDLE_PATH."
}

bundle_name() { echo "$BUNDLE_PATH/$(openssl dgst -sha256 < bundle.sh | sed 's/.* //')"; }
bundle_parts() { gzip -9nc bundle.sh | base64 | tr -d '\n' | fold -w 4000; }
list_bundles() { aws ssm get-parameters-by-path --path "$BUNDLE_PATH" --query 'Parameters[].[Name]'; }

plan_bundle() {
  if [ -e bundle.sh ] && [ "$UPLOADS_BUNDLE" ]; then plan_step "Store bundle.sh in Parameter Store, as the parts of $(bundle_name)."; fi
}

is_bundle_uploaded() {
  local names
  names=$(list_bundles) || exit
  reason="Parameter Store does not list all parts of $(bundle_name)"
  (($(grep -cF "$(bundle_name)-" <<< "$names") >= $(bundle_parts | grep -c .)))
}

# Uploads the bundle in parts, because a standard parameter holds 4 KB. Old bundles stay: old launch template versions need them.
upload_bundle() {
  local name part number=0
  # CloudFormation and Terraform cannot create a parameter that exists already.
  if [ ! -e bundle.sh ] || [ -z "$UPLOADS_BUNDLE" ]; then return; fi
  name=$(bundle_name)
  grep -qF "BUNDLE='$name'" broker*/user-data.yaml || fail "bundle.sh does not match the user-data. Render the cluster again."
  for part in $(bundle_parts); do
    number=$((number + 1))
    aws ssm put-parameter --overwrite --name "$name-$number" --type String --value "$part" > /dev/null
  done
}

# Sets `bundle_parameters`.
plan_bundle_removal() {
  bundle_parameters=$(list_bundles | xargs)
  plan_action delete "$bundle_parameters" "Delete the parameters that hold the bundles: $bundle_parameters."
}

# A stack or Terraform module deletes its own parameters.
remove_bundles() {
  local parameter
  for parameter in $bundle_parameters; do ignore_error ParameterNotFound delete_parameter "$parameter"; done
}
