import Foundation
import TestSupport
import Testing

/// Creating the CA of a secured cluster, and the KMS key that encrypts it.
@Suite(.waiting, .serialized) struct CAKeyTests {
  /// Runs a script next to the output directory of a secured cluster, where `cluster` runs its cluster.sh.
  ///
  /// `encryption` prints the alias of the key that encrypts the CA.
  private func run(_ script: String, _ name: String, _ delivery: String, withTerraform: Bool = false) throws -> Outcome
  {
    let scratch = try Scratch()
    let more = "delivery: [\(delivery)]\nsecurity: {}\ninstance: {tags: {team: kafka}}"
    try scratch.write(profile(name, release: "8.3.0", more), to: "cluster.yaml")
    return try #require(LocalAWS.shared).shell(
      """
      \(region)
      export LAB=$PWD/lab CLUSTER=\(name) PATH=\(LocalAWS.commands):$PATH PATIENCE=0 AWS_MAX_ATTEMPTS=1 PARAMETER=/kafka-cloud-init/\(name)
      mkdir lab
      touch lab/no-claim
      cluster() { output/\(name)/cluster.sh "$@" 2>> lab/said < /dev/null || { cat lab/said; exit 1; }; }
      parameter() { aws ssm describe-parameters --parameter-filters "Key=Name,Values=$PARAMETER" --output text --query "Parameters[].[$1]"; }
      authority() { aws ssm get-parameter --with-decryption --name $PARAMETER --query Parameter.Value --output text; }
      encryption() {
        local key=$(parameter KeyId)
        if [[ $key = alias/* ]]; then echo $key; fi
        aws kms list-aliases --output text --query "Aliases[?TargetKeyId=='$key'].[AliasName]"
      }
      render
      \(script)
      """,
      in: scratch,
      withTerraform: withTerraform
    )
  }

  @Test(.enabled(if: hasAWS && LocalAWS.has("cfn-lint"), missingAWS))
  func `the stack creates the KMS key, and launch creates the CA while the stack waits`() throws {
    let outcome = try run(
      """
      cfn-lint --regions ap-northeast-2 -- output/key-stack/cloudformation.yaml
      cluster launch --no-wait
      encryption
      authority | openssl x509 -noout -subject -nameopt RFC2253
      aws kms get-key-policy --policy-name default --key-id "$(parameter KeyId)" --query Policy --output text |
        grep -oE 'kms:[A-Za-z*]+|:root|Broker[1-3]Role|parameter/[a-z/-]+'
      """,
      "key-stack",
      "cloudformation"
    )
    #expect(
      outcome.output == """
        alias/kafka-key-stack
        subject=CN=key-stack
        :root
        kms:*
        Broker1Role
        Broker2Role
        Broker3Role
        kms:Decrypt
        kms:EncryptionContext
        parameter/kafka-cloud-init/key-stack

        """
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS && LocalAWS.has("cfn-lint"), missingAWS))
  func `a recreated stack reuses the KMS key of the existing CA`() throws {
    let outcome = try run(
      """
      key() { aws kms list-aliases --output text --query "Aliases[?AliasName=='alias/kafka-key-again'].[TargetKeyId]"; }
      cluster launch --no-wait
      first=$(key)
      echo key-again | output/key-again/cluster.sh delete > /dev/null 2>> lab/said || cat lab/said
      cluster launch --no-wait
      key | grep -cx "$first"
      cluster launch --no-wait
      grep -c up output/key-again/launched-in
      encryption
      """,
      "key-again",
      "cloudformation"
    )
    #expect(outcome.output == "1\n1\nalias/kafka-key-again\n")
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a CA of an earlier release moves to the cluster's key, and is deleted only with the last copy of the data`()
    throws
  {
    let outcome = try run(
      """
      aws ssm put-parameter --name $PARAMETER --type SecureString --key-id alias/aws/ssm --value old > /dev/null
      cluster authority
      encryption
      cluster launch --no-wait
      encryption
      authority | head -n 1
      echo key-aws-cli | output/key-aws-cli/cluster.sh delete --and-data > /dev/null 2>> lab/said || cat lab/said
      parameter Name
      cluster --yes delete --and-data --no-snapshot > /dev/null
      parameter Name
      aws kms list-aliases --query "Aliases[?AliasName=='alias/kafka-key-aws-cli']" --output text
      """,
      "key-aws-cli",
      "launch-template"
    )
    #expect(outcome.output == "alias/aws/ssm\nalias/kafka-key-aws-cli\nold\n/kafka-cloud-init/key-aws-cli\n")
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the CA is replaced only if its KMS key is deleted and no data needs it`() throws {
    let outcome = try run(
      """
      cluster authority
      encryption
      authority > first
      cluster authority
      authority | cmp - first
      aws kms schedule-key-deletion --key-id "$(parameter KeyId)" > /dev/null
      aws kms delete-alias --alias-name alias/kafka-key-lost
      volume=$(aws ec2 create-volume --availability-zone ap-northeast-2a --size 1 --query VolumeId --output text \\
        --tag-specifications 'ResourceType=volume,Tags=[{Key=kafka-cluster,Value=key-lost},{Key=kafka-broker-id,Value=1}]')
      grep -o cancel-key-deletion <<< "$(cluster authority)"
      aws ec2 delete-volume --volume-id $volume
      cluster authority
      encryption
      authority | cmp -s - first || echo another
      """,
      "key-lost",
      "launch-template"
    )
    #expect(outcome.output == "alias/kafka-key-lost\ncancel-key-deletion\nalias/kafka-key-lost\nanother\n")
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasTerraform, missingTerraform))
  func `the Terraform module creates the key, is idempotent, and never destroys the key`() throws {
    let outcome = try run(
      """
      export AWS_REGION=ap-northeast-2
      run() { terraform -chdir=output/key-module/terraform "$@" -no-color > log 2>&1 || { tail -n 40 log; exit 1; }; }
      run get
      run apply -auto-approve
      run plan -detailed-exitcode
      cluster authority
      encryption
      render --set security.kms_key=1234abcd-12ab-34cd-56ef-1234567890ab
      run plan
      grep -oE 'aws_kms_[a-z]+.authority will .*' log
      """,
      "key-module",
      "terraform",
      withTerraform: true
    )
    #expect(
      outcome.output == """
        alias/kafka-key-module
        aws_kms_alias.authority will be destroyed
        aws_kms_key.authority will no longer be managed by Terraform, but will not be destroyed

        """
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }
}

extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `a roll that cannot create the CA terminates no broker, and the next one creates it`() throws {
    let outcome = try runLaunched(
      """
      before=$(instances)
      draw --set 'security={plaintext: everybody}'
      fault 'ssm put-parameter --key-id*' 'An error occurred (InternalServerError)'
      failed cluster roll --yes | grep -o InternalServerError | named error
      [ "$before" = "$(instances)" ]
      rm lab/fail
      cluster roll --yes > /dev/null
      aws ssm get-parameter --name /kafka-cloud-init/shop --query Parameter.Version | named 'version of the CA'
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "error": "InternalServerError",
      "version of the CA": "1",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `an unusable CA stops a command before it touches a broker or a volume`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      back_up 2026-12-21T03:00
      before=$(instances; volumes)
      key=$(aws kms list-aliases --output text --query "Aliases[?AliasName=='alias/kafka-shop'].[TargetKeyId]")
      aws kms disable-key --key-id $key
      for command in 'replace 1' 'restore 2026-12-21'; do failed cluster $command --dry-run | grep -o disabled | named "$command"; done
      aws kms schedule-key-deletion --key-id $key > /dev/null
      failed cluster restore 2026-12-21 --dry-run | grep -o 'If the key no longer exists' | named 'key pending deletion'
      aws ssm delete-parameter --name /kafka-cloud-init/shop
      failed cluster replace 1 | grep -o 'does not exist' | named 'deleted parameter'
      draw --allow-zone-change 2 --set 'nodes.zones=[ap-northeast-2a, ap-northeast-2c, ap-northeast-2c]'
      failed cluster relocate 2 --blank-volumes | grep -o 'has been deleted' | named relocate
      [ "$before" = "$(instances; volumes)" ]
      """,
      "launch-template",
      "security: {}"
    )
    outcome.expectResults([
      "replace 1": "disabled",
      "restore 2026-12-21": "disabled",
      "key pending deletion": "If the key no longer exists",
      "deleted parameter": "does not exist",
      "relocate": "has been deleted",
    ])
  }
}
