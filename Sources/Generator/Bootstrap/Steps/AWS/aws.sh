#!/bin/bash
# Sets up the AWS CLI, which uses the instance role.
use_aws() {
  # Ubuntu 24.04 provides the AWS CLI only as a snap. Call the program inside the snap directly: `snap run` fails during a shutdown
  # (canonical/eks-snap#47), and can't write to a file that another snap, such as the SSM Agent, has opened (LP: #1849753).
  PATH=/snap/aws-cli/current/bin:$PATH:/snap/bin
  if has_command apt-get; then
    has_command aws || apt-get -qy install awscli || snap install aws-cli --classic
  else
    has_command aws || yum_install /usr/bin/aws
  fi
  # The CLI gets the role's credentials from the instance metadata service, which a proxy can't reach.
  export no_proxy=169.254.169.254,${no_proxy-${NO_PROXY-}}
  AWS_DEFAULT_REGION=$(instance_metadata placement/region)
  export AWS_DEFAULT_REGION AWS_PAGER=
}
