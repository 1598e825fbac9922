import Foundation
package import Testing

package let hasAWS = LocalAWS.shared != nil
package let missingAWS: Comment = "needs the AWS CLI, moto and cfn-lint: Scripts/install-python-tools aws"

/// A profile of three brokers, delivered as launch templates by default; tests share the API, so each needs its own name.
package func profile(_ cluster: String, release: String = "5.3.1", _ more: String) -> String {
  let more = more.contains("delivery:") ? more : "delivery: [launch-template]\n\(more)"
  return """
    cluster: \(cluster)
    release: \(release)
    nodes: {count: 3, host: 'kafka-{id}.example', zones: [ap-northeast-2a, ap-northeast-2b, ap-northeast-2c]}
    network:
      clients: [10.0.0.0/16]
      administrators: [10.9.0.0/24]
    \(more)
    """
}

/// A shell command that does what `region` does, for the current account, and prints the shell text that repeats it.
package let findRegion = """
  {
    subnet() { aws ec2 describe-subnets --filters Name=availability-zone,Values=$1 --query 'Subnets[0].SubnetId' --output text; }
    SUBNETS="{ap-northeast-2a: $(subnet ap-northeast-2a), ap-northeast-2b: $(subnet ap-northeast-2b)"
    SUBNETS+=", ap-northeast-2c: $(subnet ap-northeast-2c)}"
    VPC=$(aws ec2 describe-vpcs --query 'Vpcs[0].VpcId' --output text)
    GROUP=$(aws ec2 describe-security-groups --query 'SecurityGroups[0].GroupId' --output text)
    IMAGE=$(aws ec2 describe-images --query 'Images[0].ImageId' --output text)
    render() { "$PROGRAM" render cluster.yaml --set "network.subnets=$SUBNETS" --set network.vpc=$VPC ${IMAGE:+--set instance.image=$IMAGE} "$@" > /dev/null 2>&1; }
    declare -p SUBNETS VPC GROUP IMAGE
    declare -f render
  }
  """

/// Shell text that sets `SUBNETS`, `VPC`, `GROUP` and `IMAGE` to the shared account's default resources, and defines `render`.
package let region: String = (try? LocalAWS.shared?.shell(findRegion, in: Scratch()))?.output ?? ""

package let hasTerraform = hasAWS && LocalAWS.has("terraform") && LocalAWS.providers != nil
package let missingTerraform: Comment =
  "needs the AWS CLI, moto, terraform and a mirror of its provider hashicorp/aws 5"

/// A scratch directory in which the profile has been saved as `cluster.yaml` and rendered.
package func rendered(_ profile: String, _ arguments: String...) throws -> Scratch {
  let scratch = try Scratch()
  try scratch.write(profile, to: "cluster.yaml")
  let outcome = try scratch.run(["render", "cluster.yaml"] + arguments)
  #expect(outcome.status == 0, "\(outcome.errors)")
  return scratch
}
