#!/bin/bash
# Keeps the files of monitoring for which the user-data has no room, where the nodes fetch them.
upload_bundle() {
  local file
  for file in $(grep -hoE "$BUNDLE_PATH/[a-z.]+=" broker*/user-data.yaml | sed 's:.*/::; s/=$//' | sort -u); do
    gzip -9nc "$file" | base64 | aws ssm put-parameter --overwrite --name "$BUNDLE_PATH/$file" --type String --tier Intelligent-Tiering \
      --value file:///dev/stdin > /dev/null
  done
}

delete_bundle() {
  local names
  names=$(aws ssm get-parameters-by-path --path "$BUNDLE_PATH" --query 'Parameters[].[Name]')
  if [ "$names" ]; then aws ssm delete-parameters --names $names > /dev/null; fi
}
