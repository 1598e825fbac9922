import Foundation
import TestSupport
import Testing

/// The manual's procedures that `ProcedureTable` doesn't have, run from their own commands.
extension ClusterScriptTests {
  /// `manual PAGE NAME` runs a code block, and answers its questions with yes.
  ///
  /// `EDIT` is a sed command for the code.
  private static let manual = #"""
    kafka-cloud-init() { if [ $1 = render ]; then draw "${@:3}"; else "$PROGRAM" $1 cluster.yaml "${@:3}" || [ $1 = diff ]; fi; }
    ./output/shop/cluster.sh() { output/shop/cluster.sh "$@" 2>> lab/said < <(yes); }
    manual() {
      local commands
      commands=$(sed -n "/ name=$2\$/,/\`\`\`\$/{/\`\`\`/!p}" '\#(Scratch.checkout.path)'/docs/$1.md | sed "s/orders/shop/g; s/us-east-1/ap-northeast-2/g; ${EDIT-}")
      [ "$commands" ]
      eval "$commands"
    }
    tags() { tagged describe-volumes --query "Volumes[].Tags[?Key=='kafka-requires'][].[Value]" | sort -u; }
    """#

  /// The manual's cluster has the same name in every test.
  private static var emptyAccount: String {
    "export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount())\n\(findRegion) > /dev/null\ntouch lab/no-claim"
  }

  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["launch-template", "autoscaling"])
  func `security changes all at once, but only while Kafka is stopped on every node`(form: String) throws {
    let outcome = try runLaunched(
      """
      \(Self.manual)
      volumes > data
      echo 'security: {}' >> cluster.yaml
      manual secure new-directory
      cluster shell 1 sudo kafka-node stop
      failed cluster launch --no-wait | grep -o 'requires.*checked' | named 'one node stopped'
      manual secure stop-all
      INSTANCES=$(instances) manual secure replace-all | tail -n 1 | cut -d . -f 1 | named replacement
      volumes | cmp - data
      tags | named tags
      roll_plan | named plan
      """,
      form
    )
    outcome.expectResults([
      "one node stopped": "requires security:off, but the rendered files have security:on, and render has not checked",
      "replacement": "All brokers are up",
      "tags": "release:8.3/metadata:kraft-isolated/security:on/quorum:1+2+3",
      "plan": Self.upToDate,
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `an upgrade can be abandoned until a broker runs it, from the profile or from the old directory`() throws {
    let outcome = try run(
      """
      \(Self.manual)
      \(Self.emptyAccount)
      release() { sed -i "s/^release: .*/release: $1/" cluster.yaml; }
      rm -r output && release 8.1.0 && draw && cluster launch > /dev/null
      cp -r output/shop before
      upgrade() { release 8.3.0 && draw && echo cp-kafka:8.3 > lab/fatal && fails cluster roll --yes && tags | cut -d / -f 1 && release 8.1.0; }
      upgrade | named 'first upgrade'
      manual change abandon | named 'roll from the profile'
      tags | cut -d / -f 1 | named abandoned
      upgrade | named 'second upgrade'
      cp output/shop/launched-in before && rm -r output/shop && cp -r before output/shop
      cluster roll | named 'roll from the old directory'
      upgrade | named 'third upgrade'
      rm lab/fatal
      cp output/shop/broker-2/docker-compose.yml $(grep -l 'KAFKA_NODE_ID: 2$' lab/i-*/docker-compose.yml)
      draw
      failed cluster roll | grep -o 'broker 2 requires.*checked' | named refusal
      """,
      "shop"
    )
    outcome.expectResults([
      "first upgrade": "release:8.3",
      "roll from the profile": Self.upToDate,
      "abandoned": "release:8.1",
      "second upgrade": "release:8.3",
      "roll from the old directory": Self.upToDate,
      "third upgrade": "release:8.3",
      "refusal": "broker 2 requires release:8.3, but the rendered files have release:8.1, and render has not checked",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a grown cluster gets its lost directory back`() throws {
    let outcome = try run(
      """
      \(Self.manual)
      \(Self.emptyAccount)
      sed -i 's/kafka-{id}/kafka/' cluster.yaml
      rm -r output
      echo 1 > lab/brokers
      echo BROKER_ID=1 >> lab/node/node.env
      draw --set nodes.count=1 --set 'nodes.zones=[ap-northeast-2a]'
      cluster launch > /dev/null
      for brokers in 1 3 3; do draw; seq $brokers > lab/brokers; cluster roll --yes > /dev/null; cluster roll --check > /dev/null; done
      mv output/shop lost
      manual recover repeat-growth
      diff -r -x cluster.json -x cluster.sh -x launched-in -x iam lost output/shop
      """,
      "shop"
    )
    #expect(outcome.status == 0 && outcome.output == "\(Self.upToDate)\n", "\(outcome)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `changes by hand need no tag deleted, and a cluster without the tag is read from its nodes`() throws {
    let outcome = try run(
      """
      \(Self.manual)
      \(Self.emptyAccount)
      ensemble() { draw --set release=7.9.8 --set "services={broker: {}, zookeeper: {on: [$1]}}"; }
      by_hand() { for id in 1 2 3; do EDIT="s/broker-1/broker-$id/; s/shell 1/shell $id/" manual old-releases ensemble; done; }
      rm -r output && ensemble 1,2,3 && cluster launch --no-wait && roll_plan | named plan
      ensemble 1,2 && by_hand && ensemble 1 && by_hand
      cluster launch --no-wait
      tags | named tags
      aws ec2 delete-tags --resources $(volumes) --tags Key=kafka-requires
      cp output/shop/launched-in . && rm -r output && draw && cp launched-in output/shop
      failed cluster launch --no-wait | grep -o 'broker 1 requires.*checked' | named 'no tag'
      touch lab/no-agent lab/shut
      failed cluster launch --no-wait | named 'unreachable nodes'
      """,
      "shop"
    )
    outcome.expectResults([
      "plan": Self.upToDate,
      "tags": "release:7.9/metadata:zookeeper/security:off/quorum:1",
      "no tag": """
      broker 1 requires metadata:zookeeper release:7.9, but the rendered files have metadata:kraft-isolated release:8.3, and render has \
      not checked
      """,
      "unreachable nodes": Self.cancelled(without: "--yes"),
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a rotation of the CA stops at a node that still trusts the old one`() throws {
    let outcome = try run(
      """
      cluster launch > /dev/null
      for step in 1 2; do cluster renew --authority; done
      touch lab/keeps-ca
      failed cluster renew --authority | cut -d . -f 2 | named error
      rm lab/keeps-ca
      cluster renew --authority
      grep -c 'BEGIN CERT' lab/node/keys/ca.pem | named certificates
      grep -o '^Step . of 3 is complete' lab/said | named steps
      """,
      "rotated",
      "delivery: [autoscaling]\nsecurity: {}"
    )
    outcome.expectResults([
      "error": "sh: broker 1 does not trust exactly the stored CA certificates, so step 3 is incomplete",
      "certificates": "1",
      "steps": "Step 1 of 3 is complete\nStep 2 of 3 is complete\nStep 3 of 3 is complete",
    ])
  }
}
