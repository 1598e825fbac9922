import TestSupport
import Testing

/// How `cluster.sh` manages the bundle in Parameter Store.
@Suite(.waiting) struct BundleTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `launch and upload-bundle store the bundle where nodes may read it, and delete removes it`() throws {
    let scratch = try Scratch()
    let more = "identity: volume\ndelivery: [autoscaling]\nsecurity: {}\nmetrics: {}"
    try scratch.write(profile("no-room", release: "8.3.0", more), to: "cluster.yaml")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(region)
      export LAB=$PWD/lab CLUSTER=no-room PATH=\(LocalAWS.commands):$PATH PATIENCE=0 AWS_MAX_ATTEMPTS=1
      mkdir lab
      touch lab/no-claim
      names() { aws ssm get-parameters-by-path --path /kafka-cloud-init/no-room/board --query 'Parameters[].[Name]' --output text | sort; }
      render --set "instance.security_groups=[$GROUP]"
      cd output/no-room
      # No instance claims a volume here, so launch times out.
      ./cluster.sh launch --no-wait > /dev/null 2>&1 || true
      bundle=$(sed -n "s/^ *BUNDLE='\\(.*\\)'/\\1/p" brokers/user-data.yaml)
      download() { for name in $(names | sed 's/.*-//' | sort -n); do aws ssm get-parameter --name $bundle-$name --query Parameter.Value --output text; done; }
      download | base64 -d | gzip -d | sha256sum | grep -c ${bundle##*/}
      aws ssm delete-parameter --name $bundle-1
      ./cluster.sh upload-bundle 2> /dev/null
      download | base64 -d | gzip -d | cmp - bundle.sh
      echo >> bundle.sh; ./cluster.sh upload-bundle 2>&1 | grep -o 'does not match' || true
      grep -o 'parameter/kafka-cloud-init/no-room/board/.*"' iam/policy.json
      ./cluster.sh --yes delete > ../../lab/said 2>&1 || cat ../../lab/said
      names
      """,
      in: scratch
    )
    #expect(
      outcome.output == """
        1
        Uploaded bundle.sh to /kafka-cloud-init/no-room/board.
        does not match
        parameter/kafka-cloud-init/no-room/board/*"

        """
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  /// Renders one broker with so many topics that it needs a bundle.
  ///
  /// `stored` checks that Parameter Store has that bundle and no other.
  private static func functions(_ name: String, _ delivery: String) -> String {
    """
    export AWS_DEFAULT_OUTPUT=text
    render() {
      printf '%s\\n' 'cluster: \(name)' 'release: 8.3.0' 'nodes: {count: 1, host: kafka.example.com, zones: [ap-northeast-2a]}' \
        'services: [broker]' 'delivery: [\(delivery)]' 'instance: {image: ami-0123456789abcdef0}' 'network: {clients: [vpc]}' topics: > cluster.yaml
      for topic in $(seq $1); do echo "  t$(sha1sum <<< $topic | cut -c -40):"; done >> cluster.yaml
      "$PROGRAM" render cluster.yaml > log 2>&1 || cat log
    }
    stored() {
      local bundle=$(sed -n "s/^ *BUNDLE='\\(.*\\)'/\\1/p" output/\(name)/broker-1/user-data.yaml)
      aws ssm get-parameters-by-path --path ${bundle%/*} --query 'Parameters[].[Name, Value]' | sort -V > stored
      cut -f 2 stored | base64 -d | gzip -d | cmp - output/\(name)/bundle.sh && grep -vc "^$bundle-[0-9]" stored || true
    }
    """
  }

  @Test(.enabled(if: hasAWS && LocalAWS.has("cfn-lint"), missingAWS))
  func `a stack stores its bundle before its launch template, also after upload-bundle`() throws {
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.functions("bundle-cfn", "cloudformation"))
      render 400
      file=output/bundle-cfn/cloudformation.yaml
      cfn-lint --regions ap-northeast-2 -- $file
      grep -A 4 '^  Broker1Template:' $file | tail -n 3 | xargs
      output/bundle-cfn/cluster.sh upload-bundle 2> /dev/null | cut -d : -f 1
      read -r vpc subnet < <(aws ec2 describe-subnets --filters Name=availability-zone,Values=ap-northeast-2a \
        Name=default-for-az,Values=true --query 'Subnets[0].[VpcId, SubnetId]')
      aws cloudformation create-stack --stack-name bundle-cfn --template-body file://$file --capabilities CAPABILITY_IAM \
        --parameters ParameterKey=Vpc,ParameterValue=$vpc ParameterKey=SubnetApNortheast2a,ParameterValue=$subnet > /dev/null
      stored
      """,
      in: Scratch()
    )
    #expect(outcome.output == "DependsOn: - Bundle1 - Bundle2\nNothing was uploaded\n0\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasTerraform, missingTerraform))
  func `a module stores its bundle before its launch template, and replaces it`() throws {
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.functions("bundle-tf", "terraform"))
      run() { terraform -chdir=output/bundle-tf/terraform "$@" -no-color > log 2>&1 || { tail -n 30 log; exit 1; }; }
      for count in 400 401; do
        render $count
        run get
        run apply -auto-approve -target=module.kafka.aws_launch_template.broker_1
        # With the first target alone, Terraform leaves the replaced parameters for a later run.
        run apply -auto-approve $(terraform -chdir=output/bundle-tf/terraform state list | grep aws_ssm_parameter | sed s/^/-target=/)
        stored
      done
      """,
      in: Scratch(),
      withTerraform: true
    )
    #expect(outcome.output == "0\n0\n", "\(outcome.errors)")
  }
}
