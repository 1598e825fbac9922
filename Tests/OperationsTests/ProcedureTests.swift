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

  private static let upToDate = "All brokers are up to date.\n"

  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["launch-template", "autoscaling"])
  func `security changes all at once, but only while Kafka is stopped on every node`(form: String) throws {
    let outcome = try runLaunched(
      """
      \(Self.manual)
      volumes > data
      echo 'security: {}' >> cluster.yaml
      manual secure new-directory
      cluster shell 1 sudo kafka-node stop
      failed cluster launch --no-wait | grep -o 'requires.*checked'
      manual secure stop-all
      INSTANCES=$(instances) manual secure replace-all | tail -n 1 | cut -d . -f 1
      volumes | cmp - data
      tags
      roll_plan
      """,
      form
    )
    #expect(
      outcome.output == """
        requires security:off, but the rendered files have security:on, and render has not checked
        All brokers are up
        release:8.3/metadata:kraft-isolated/security:on/quorum:1+2+3
        \(Self.upToDate)
        """,
      "\(outcome.errors)"
    )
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
      upgrade() { release 8.3.0 && draw && echo cp-kafka:8.3 > lab/fatal && ! cluster roll && tags | cut -d / -f 1 && release 8.1.0; }
      upgrade
      manual upgrade abandon
      tags | cut -d / -f 1
      upgrade
      cp output/shop/launched-in before && rm -r output/shop && cp -r before output/shop
      cluster roll
      upgrade
      rm lab/fatal
      cp output/shop/broker-2/docker-compose.yml $(grep -l 'KAFKA_NODE_ID: 2$' lab/i-*/docker-compose.yml)
      draw
      failed cluster roll | grep -o 'broker 2 requires.*checked'
      """,
      "shop"
    )
    #expect(
      outcome.output == """
        release:8.3
        \(Self.upToDate)release:8.1
        release:8.3
        \(Self.upToDate)release:8.3
        broker 2 requires release:8.3, but the rendered files have release:8.1, and render has not checked

        """,
      "\(outcome.errors)"
    )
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
      for brokers in 1 3 3; do draw; seq $brokers > lab/brokers; cluster roll --yes > /dev/null; done
      [ "$(grep -c 'final step of the growth, run output/shop/cluster.sh replace 1.*keeps its host name' lab/said)" = 1 ]
      mv output/shop lost
      manual recover repeat-growth
      diff -r -x cluster.json -x cluster.sh -x launched-in -x iam lost output/shop
      """,
      "shop"
    )
    #expect(outcome.status == 0 && outcome.output == Self.upToDate, "\(outcome)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `changes by hand need no tag deleted, and a cluster without the tag is read from its nodes`() throws {
    let outcome = try run(
      """
      \(Self.manual)
      \(Self.emptyAccount)
      ensemble() { draw --set release=7.9.8 --set "services={broker: {}, zookeeper: {on: [$1]}}"; }
      by_hand() { for id in 1 2 3; do EDIT="s/broker-1/broker-$id/; s/shell 1/shell $id/" manual old-releases ensemble; done; }
      rm -r output && ensemble 1,2,3 && cluster launch --no-wait && roll_plan
      ensemble 1,2 && by_hand && ensemble 1 && by_hand
      cluster launch --no-wait
      tags
      aws ec2 delete-tags --resources $(volumes) --tags Key=kafka-requires
      cp output/shop/launched-in . && rm -r output && draw && cp launched-in output/shop
      failed cluster launch --no-wait | grep -o 'broker 1 requires.*checked'
      touch lab/no-agent lab/shut
      failed cluster launch --no-wait
      """,
      "shop"
    )
    #expect(
      outcome.output == """
        \(Self.upToDate)release:7.9/metadata:zookeeper/security:off/quorum:1
        broker 1 requires metadata:zookeeper release:7.9, but the rendered files have metadata:kraft-isolated release:8.3, and render has not checked
        cluster.sh: cancelled. To confirm without a prompt, pass --yes.

        """,
      "\(outcome.errors)"
    )
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a rotation of the CA stops at a node that still trusts the old one`() throws {
    let outcome = try run(
      """
      cluster launch > /dev/null
      for step in 1 2; do cluster renew --authority; done
      touch lab/keeps-ca
      failed cluster renew --authority | cut -d . -f 2
      rm lab/keeps-ca
      cluster renew --authority
      grep -c 'BEGIN CERT' lab/node/keys/ca.pem
      grep -o '^Step . of 3 is complete' lab/said
      """,
      "rotated",
      "delivery: [autoscaling]\nsecurity: {}"
    )
    #expect(
      outcome.output == """
        sh: broker 1 does not trust exactly the stored CA certificates, so step 3 is incomplete
        1
        Step 1 of 3 is complete
        Step 2 of 3 is complete
        Step 3 of 3 is complete

        """,
      "\(outcome.errors)"
    )
  }
}
