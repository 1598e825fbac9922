#!/bin/bash
# Sets up the AWS CLI, which uses the instance role.
use_aws() {
  # Ubuntu 24.04 provides the AWS CLI only as a snap. Call the program inside the snap directly: `snap run` fails during a shutdown
  # (canonical/eks-snap#47), and can't write to a file that another snap, such as the SSM Agent, has opened (LP: #1849753).
  PATH=/snap/aws-cli/current/bin:$PATH:/snap/bin
  if ! is_installed aws; then
    apt-get -qy install awscli || snap install aws-cli --classic
  fi
  AWS_DEFAULT_REGION=$(instance_metadata placement/region)
  export AWS_DEFAULT_REGION AWS_PAGER=
}
