# Stores, reads and deletes the bundle.
bundle_name() { echo "$BUNDLE_PATH/$(openssl dgst -sha256 < bundle.sh | sed 's/.* //')"; }
bundle_parts() { gzip -9nc bundle.sh | base64 | tr -d '\n' | fold -w 4000; }
list_bundles() { [ -z "$BUNDLE_PATH" ] || aws ssm get-parameters-by-path --path "$BUNDLE_PATH" --query 'Parameters[].[Name]'; }

# print_bundle NAME
print_bundle() {
  if [ -e bundle.sh ] && [ "$1" = "$(bundle_name)" ]; then cat bundle.sh && return; fi
  aws ssm get-parameters-by-path --path "${1%/*}" --query 'Parameters[].[Name, Value]' |
    sed -n "s|^$1-||p" | sort -n | cut -f 2 | tr -d '\n' | base64 --decode | gzip -d
}

plan_bundle() {
  if [ -e bundle.sh ] && [ "$USES_AWS_CLI" ]; then plan_step "Store bundle.sh in Parameter Store, as the parts of $(bundle_name)."; fi
}

# Uploads the bundle in parts, because a standard parameter holds 4 KB. Old bundles stay: old launch template versions need them.
upload_bundle() {
  local name part number=0
  # CloudFormation and Terraform cannot create a parameter that exists already.
  if [ ! -e bundle.sh ] || [ -z "$USES_AWS_CLI" ]; then return; fi
  name=$(bundle_name)
  grep -qF "BUNDLE='$name'" broker*/user-data.yaml || fail "bundle.sh does not match the user-data. Render the cluster again."
  for part in $(bundle_parts); do
    number=$((number + 1))
    aws ssm put-parameter --overwrite --name "$name-$number" --type String --value "$part" > /dev/null
  done
}

plan_bundle_removal() {
  local bundle_parameters
  BUNDLE_PATH=${BUNDLE_PATH:-$(recorded bundle)}
  bundle_parameters=$(list_bundles | xargs)
  plan_action delete "$bundle_parameters" "Delete the parameters that hold the bundles: $bundle_parameters."
}

# A stack or Terraform module deletes its own parameters.
remove_bundles() {
  local parameter
  for parameter in ${BUNDLE_PATH:+$(planned_ids delete "$BUNDLE_PATH/")}; do ignore_error ParameterNotFound delete_parameter "$parameter"; done
}
