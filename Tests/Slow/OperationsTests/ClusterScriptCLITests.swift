import Foundation
import TestSupport
import Testing

/// `cluster.sh` with the AWS CLI versions, settings and credentials that users have.
extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `init, render, launch, an edit, render and roll work under the generated policy`() throws {
    let outcome = try run(
      """
      rm -r output
      "$PROGRAM" init $CLUSTER --zones ap-northeast-2a,ap-northeast-2b,ap-northeast-2c > /dev/null
      # The local API has only one AMI.
      draw() { "$PROGRAM" render $CLUSTER --set instance.image=$IMAGE > /dev/null 2>> lab/said; }
      draw
      cluster launch | cut -d . -f 1 | named launch
      instances > first
      volumes > data
      echo 'instance: {type: m5.xlarge}' >> profiles/$CLUSTER.yaml
      draw
      cluster roll | named roll
      instances | comm -12 - first | named 'kept instances'
      volumes | comm -3 - data | named 'changed volumes'
      tagged describe-instances Name=instance-state-name,Values=running --query 'Reservations[].Instances[].[InstanceType]' | named types
      """,
      "from-init"
    )
    outcome.expectResults([
      "launch": "All brokers are up",
      "roll": Self.upToDate,
      "kept instances": "",
      "changed volumes": "",
      "types": "m5.xlarge\nm5.xlarge\nm5.xlarge",
    ])
  }

  /// Leaves one broker, so that a test makes few calls.
  private static let oneBroker = """
    rm -r output
    echo 1 > lab/brokers
    sed -i 's/count: 3/count: 1/; s/, ap-northeast-2b, ap-northeast-2c//' cluster.yaml
    SUBNETS="${SUBNETS%%,*}}"
    draw
    """

  @Test(.enabled(if: hasAWS, missingAWS))
  func `AWS CLI version 1, and every other installed version, operates a cluster`() throws {
    let outcome = try run(
      """
      \(Self.oneBroker)
      ls "$LOCAL_AWS"/serve-cli-1.* > /dev/null
      # The other tests use the newest version.
      for serve in $(ls "$LOCAL_AWS"/serve-cli-* | sort -V | sed '1!{$d}'); do
        export CLI_SOCKET=$PWD/${serve##*-}
        "$serve" "$CLI_SOCKET" > /dev/null &
        until [ -S "$CLI_SOCKET" ]; do kill -0 $!; /bin/sleep 0.1; done
        cluster launch | cut -d . -f 1 | named launch
        cluster replace 1 | named replace
        cluster --yes delete --and-data | cut -d . -f 1 | named delete
        kill $!
      done | sort -u
      """,
      "versions",
      "delivery: [cloudformation]"
    )
    outcome.expectResults([
      "launch": "All brokers are up",
      "replace": "",
      "delete": "Deleted versions and its volumes",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `no setting or alias of the AWS CLI changes what the script does`() throws {
    let outcome = try run(
      """
      \(Self.oneBroker)
      \(Self.snapshots)
      cluster launch --no-wait
      back_up 2026-12-20T03:00
      export HOME=$PWD/home
      mkdir -p home/.aws/cli
      printf '%s\\n' '[default]' output=table cli_pager=false cli_error_format=json cli_auto_prompt=on cli_history=enabled \
        cli_binary_format=raw-in-base64-out cli_timestamp_format=wire cli_follow_urlparam=true retry_mode=adaptive max_attempts=1 \
        region=eu-west-1 > home/.aws/config
      printf '%s\\n' '[toplevel]' 'sts = !echo alias' '[command ec2]' 'describe-volumes = describe-vpcs' > home/.aws/cli/alias
      # The credentials are only in the user's home directory.
      printf '%s\\n' '[default]' aws_access_key_id=$AWS_ACCESS_KEY_ID aws_secret_access_key=testing \
        "aws_session_token=$(as_operator "$PWD" && echo "$AWS_SESSION_TOKEN")" > home/.aws/credentials
      # `roll` reads the code of an error. Have the real CLI report one from the API.
      cat > configured << 'END'
      #!/bin/bash
      if [ "$2" = run-instances ]; then set -- ec2 describe-subnets --subnet-ids subnet-0123456789abcdef0; fi
      exec env -u AWS_ACCESS_KEY_ID -u AWS_SECRET_ACCESS_KEY -u AWS_SESSION_TOKEN "$LOCAL_AWS/aws-alone" "$@"
      END
      chmod +x configured
      unset AWS_PAGER
      export AWS_CLI=$PWD/configured
      cluster restore | named backups
      draw --set instance.type=m5.xlarge
      cluster roll || grep -o 'EC2 would reject the new instance of broker 1' lab/said | named refusal
      find home -type f | sort | named files
      """,
      "settings"
    )
    outcome.expectResults([
      "backups": "2026-12-20T03:00",
      "refusal": "EC2 would reject the new instance of broker 1",
      "files": "home/.aws/cli/alias\nhome/.aws/config\nhome/.aws/credentials",
    ])
  }

  private static let resumption = "1 To resume, sign in again, then run this command again."

  /// `expiring CALL ARGUMENT...` runs a command whose credentials expire at a call, and prints its status and its advice, named `COMMAND at CALL`.
  private static let expiring = """
    echo 'Error when retrieving token from sso: Token has expired and refresh failed' > lab/expiry
    expiring() {
      local status=0
      echo "$1" > lab/expire
      output/$CLUSTER/cluster.sh "${@:2}" < /dev/null &> printed || status=$?
      rm lab/expire
      { grep -E 'replace [123]|[?]' printed || true; } | named 'other advice'
      echo "$status $(tail -n 1 printed | sed 's/^cluster.sh: your AWS credentials are expired, invalid or missing. //' | masked)" | named "$2 at $1"
    }
    """

  @Test(.enabled(if: hasAWS, missingAWS))
  func `credentials that expire at any call stop the command, which says how to resume`() throws {
    let outcome = try run(
      """
      \(Self.snapshots)
      \(Self.expiring)
      # These calls are in a background job, or behind an error that is tolerated.
      expiring 'service-quotas *' launch
      expiring 'dlm *' launch
      expiring 'ssm send-command*' launch
      for call in 'sts *' 'ssm describe-instance-information*' 'ssm get-command-invocation*' 'ec2 describe-snapshots*'; do expiring "$call" status; done
      expiring 'ssm send-command*' roll
      back_up 2026-12-20T03:00
      expiring 'ec2 wait instance-terminated*' restore --yes 2026-12-20
      cluster --yes restore 2026-12-20 > /dev/null
      has 2026-12-20T03:00
      expiring 'ec2 wait instance-terminated*' replace 1
      expiring 'ssm delete-parameter*' launch
      instances | wc -l | named instances
      """,
      "expiring",
      "delivery: [autoscaling]\nbackup: {days: 7}"
    )
    outcome.expectResults([
      "launch at service-quotas *": Self.resumption,
      "launch at dlm *": Self.resumption,
      "launch at ssm send-command*": Self.resumption,
      "status at sts *": Self.resumption,
      "status at ssm describe-instance-information*": Self.resumption,
      "status at ssm get-command-invocation*": Self.resumption,
      "status at ec2 describe-snapshots*": Self.resumption,
      "roll at ssm send-command*": Self.resumption,
      "restore at ec2 wait instance-terminated*": Self.resumption,
      "replace at ec2 wait instance-terminated*": Self.resumption,
      "launch at ssm delete-parameter*":
        "0 Could not release the lock. The next command on this machine will take it over.",
      "other advice": "",
      "instances": "3",
    ])
  }
}
