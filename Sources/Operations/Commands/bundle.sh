#!/bin/bash
## upload-bundle
##   Upload bundle.sh to Parameter Store. It holds the files that do not fit into the user-data. If you paste the user-data yourself,
##   run this after each render and before you launch instances. `launch`, `roll`, a stack and a Terraform module store it themselves.
run_upload-bundle() {
  [ -e bundle.sh ] || fail "This cluster has no bundle: everything fits into its user-data."
  if [ -z "$UPLOADS_BUNDLE" ]; then
    echo "Nothing was uploaded: deploying the stack or module stores the bundle. To paste the user-data, add launch-template to delivery."
    return
  fi
  upload_bundle
  echo "Uploaded bundle.sh to $BUNDLE_PATH."
}

# Uploads the bundle in parts, because a standard parameter holds 4 KB. Old bundles stay: old launch template versions need them.
upload_bundle() {
  local name part number=0
  # CloudFormation and Terraform cannot create a parameter that exists already.
  if [ ! -e bundle.sh ] || [ -z "$UPLOADS_BUNDLE" ]; then return; fi
  name=$BUNDLE_PATH/$(openssl dgst -sha256 < bundle.sh | sed 's/.* //')
  grep -qF "BUNDLE='$name'" broker*/user-data.yaml || fail "bundle.sh does not match the user-data. Render the cluster again."
  for part in $(gzip -9nc bundle.sh | base64 | tr -d '\n' | fold -w 4000); do
    number=$((number + 1))
    aws ssm put-parameter --overwrite --name "$name-$number" --type String --value "$part" > /dev/null
  done
}

delete_bundle() {
  local name names
  names=$(aws ssm get-parameters-by-path --path "$BUNDLE_PATH" --query 'Parameters[].[Name]')
  for name in $names; do aws ssm delete-parameter --name "$name"; done
}
