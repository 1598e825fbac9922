/// The procedures of five pages.
///
/// The scripts use the functions of procedures.sh, which number a section's blocks from 1.
enum ProcedureTable {
  enum Cluster: String, CaseIterable {
    case tutorial, pasted, stack

    var name: String { self == .pasted ? "kraft-prod" : "orders" }
    var region: String { self == .pasted ? "ap-northeast-2" : "us-east-1" }
  }

  struct Row {
    var page: String = ""
    let title: String
    var variant: String?
    /// The only clusters that the procedure is for, and the words by which its section says so.
    var limit: (clusters: [Cluster], statement: String)?
    /// The accident, the steps, and the checks of their results.
    var script: String = ""
    /// The brokers that must have a new instance or volume afterwards.
    var changes: String = ""
  }

  static let pages: [String] = [
    "docs/recover.md", "docs/backup.md", "docs/on-call.md", "docs/change.md", "SECURITY.md",
  ]

  static let rows: [Row] = zip(pages, [recovery, backups, onCall, changes, security]).flatMap { page, rows in
    rows.map { row in
      var row = row
      row.page = page
      return row
    }
  }

  /// The sections without steps.
  static let explanations: Set<String> = [
    "Recover or delete a cluster", "What a power loss costs", "Offsets and transactions", "Change a cluster",
    "Before the launch", "Security",
    "Report a vulnerability", "Threat model", "Who can read the CA", "Accepted risks",
    "What the operator's policy allows", "Pasted clusters", "Narrow or extend it", "What to approve",
    "Back up and restore", "If it refuses your files", "Commands", "What to expect", "Speed",
  ]

  /// The sections whose commands a boot scenario, or another test of `cluster.sh`, runs.
  static let testedElsewhere: Set<String> = [
    "Restore an older state", "Restore one topic", "Open the backup", "Copy the records", "Resume the clients",
    "Check the health", "Read the consumer lag", "Read the logs", "When a disk is full", "Upgrade Kafka",
    "Abandon an upgrade", "Upgrade kafka-cloud-init", "Find drift", "JSON for jobs",
  ]

  /// The sections with steps that no test follows; Tests/README.md lists them as unproven.
  static let untested: Set<String> = ["If a snapshot lacks partitions"]

  private static let allInstances: String = "instances 1 2 3"
  private static let everything: String = "instances 1 2 3, volumes 1 2 3"
  private static let secondBroker: String = "instances 2, volumes 2"
  private static let backUp: String = """
    volumes() { brokers | cut -f 3; }
    \(ClusterScriptTests.snapshots)
    back_up 2026-12-21T03:00
    """
  private static let changeZone: String = """
    sed -i s/${AWS_REGION}b/${AWS_REGION}d/ profiles/$CLUSTER.yaml
    zones=${AWS_REGION}a,${AWS_REGION}c,${AWS_REGION}d
    SUBNETS=$(query 'Subnets[].SubnetId' ec2 describe-subnets --filters Name=availability-zone,Values=$zones | tr '\\t' ,)
    """
  private static let rolled: String = "said '^All brokers are up to date'"

  private static let recovery: [Row] = [
    Row(title: "A node is stuck", script: "on_node 2 1; called 'docker restart broker'"),
    Row(
      title: "A volume is stalled",
      // The last block mounts a device.
      script: "follow 1; said enable-volume-io; follow 2; called \"enable-volume-io.* $(volume_of 2)\"; skip 3"
    ),
    Row(title: "The file system is damaged", script: "follow 1; called \"create-snapshot.* $(volume_of 1)\""),
    Row(title: "Replace an instance", script: "follow 1", changes: "instances 2"),
    Row(
      title: "Replace an instance",
      variant: "it doesn't answer",
      script: "disconnect 2; follow 1",
      changes: "instances 2"
    ),
    Row(
      title: "If the old instance keeps the volume",
      script: """
        hang_in_shutdown 2; old=$(instance_of 2)
        follow 1; said "instance $old"; follow 2
        rm lab/{stuck,replies}; aws ec2 terminate-instances --instance-ids $old
        inline 'cluster.sh launch'
        """,
      changes: "instances 2"
    ),
    Row(
      title: "The data volume is lost",
      variant: "the failed volume still exists",
      script: "old=$(instance_of 2); inline 'cluster.sh status'; follow 1 2; said \"terminate $old\"",
      changes: secondBroker
    ),
    Row(
      title: "The data volume is lost",
      variant: "its node doesn't answer",
      script: "disconnect 2; follow 1 2",
      changes: secondBroker
    ),
    Row(
      title: "The data volume is lost",
      variant: "the volume was deleted",
      script: "lose_volume 2; skip 1; follow 2",
      changes: secondBroker
    ),
    Row(
      title: "The data volume is lost",
      variant: "its instance was terminated",
      script: "terminate 2; follow 1 2",
      changes: secondBroker
    ),
    Row(title: "See how far a broker has copied", script: "mkdir lab/node/kafka-data; follow 1; said 'kafka-data$'"),
    Row(
      title: "If the broker waits",
      variant: "the old volume is usable",
      script: """
        WAITING=2 OLD_VOLUME=$(volume_of 2)
        see 'The data volume is lost' follow 1 2
        follow 1; fails follow 1; follow 2; skip 3
        """,
      changes: "instances 2"
    ),
    Row(title: "If the broker waits", script: "skip 1 2; on_node 2 3; called 'kafka-node elect-leaders'"),
    Row(
      title: "Two volumes are lost",
      script: """
        \(backUp)
        lose_volume 2; lose_volume 3
        fails cluster.sh status; said 'Two volumes are lost'
        PAGE=docs/backup.md TITLE=Restore follow 1; has 2026-12-21T03:00
        """,
      changes: everything
    ),
    Row(
      title: "A lost majority",
      variant: "two nodes don't answer",
      script: """
        disconnect 2; disconnect 3; printf '2\\n3\\n' > lab/down
        fails cluster.sh status; said 'A lost majority'
        FAILED='2 3' follow 1; : > lab/down; follow 2
        """,
      changes: "instances 2 3"
    ),
    Row(
      title: "A lost majority",
      variant: "two instances are gone",
      script: "terminate 2; terminate 3; skip 1; follow 2",
      changes: "instances 2 3"
    ),
    Row(
      title: "A voter that cannot join",
      script: """
        HEALTHY=1 inline 'cluster.sh shell'; called 'kafka-topics --list'
        mkdir -p lab/node/kafka-data/{__cluster_metadata-0,payments-0}
        AFFECTED=2 follow 1 2
        called "create-snapshot.* $(volume_of 2)"; called "kafka-node boot on $(instance_of 2)"
        [ "$(ls lab/node/kafka-data)" = payments-0 ]
        """
    ),
    Row(
      title: "Move a broker to another zone",
      script: """
        \(changeZone)
        if has_shared_group; then follow 1; else skip 1; fi
        follow 2
        """,
      changes: secondBroker
    ),
    Row(
      title: "Move a broker to another zone",
      variant: "by a final snapshot",
      script: """
        ANSWER=$CLUSTER inline 'cluster.sh delete'
        \(changeZone)
        skip 1; EDIT=/relocate.2/d follow 2
        cluster.sh restore "$(cluster.sh restore | cut -d , -f 1)"
        [ "$(query 'Volumes[].AvailabilityZone' ec2 describe-volumes --volume-ids $(volume_of 2))" = ${AWS_REGION}d ]
        """,
      changes: everything
    ),
    Row(
      title: "A launch template was deleted",
      limit: ([.tutorial, .pasted], "For a stack, run `cluster.sh delete`"),
      script: """
        templates=$(query 'LaunchTemplates[].LaunchTemplateName' ec2 describe-launch-templates)
        for name in $templates; do aws ec2 delete-launch-template --launch-template-name $name; done
        follow 1
        if has_shared_group; then follow 2; else skip 2; fi
        cluster.sh replace 2
        """,
      changes: "instances 2"
    ),
    Row(
      title: "The hosted zone was deleted",
      limit: ([.tutorial], "With `route53: {}`"),
      script: """
        delete_zone; follow 1
        zone=$(query 'HostedZones[].Id' route53 list-hosted-zones)
        aws iam get-role-policy --role-name kafka-$CLUSTER --policy-name boot | grep ${zone#/}
        called "kafka-node route53 on $(instance_of 3)"
        """
    ),
    Row(
      title: "A KMS key is disabled",
      limit: ([.tutorial], "This concerns a secured cluster"),
      script: """
        KEY=$(query KeyMetadata.KeyId kms describe-key --key-id alias/kafka-$CLUSTER)
        aws kms disable-key --key-id $KEY; fails cluster.sh replace 2; said 'is disabled'
        follow 1; inline 'cluster.sh launch'
        """
    ),
    // ProcedureTests has a grown cluster.
    Row(title: "The output directory is lost", script: "rm -r output; follow 1; \(rolled); skip 2"),
    Row(
      title: "Delete a cluster",
      script: "ANSWER=$CLUSTER follow 1; [ \"$(brokers | cut -f 3)\" = \"$(cut -f 3 before)\" ]",
      changes: "no instances"
    ),
    Row(
      title: "Delete a cluster",
      variant: "with its data",
      script: "ANSWER=$CLUSTER EDIT='s/sh delete$/& --and-data --no-snapshot/' follow 1; [ -z \"$(brokers)\" ]",
      changes: "no instances"
    ),
  ]

  private static let backups: [Row] = [
    Row(
      title: "Back up",
      script: """
        edit 1; render; inline 'cluster.sh launch'
        [ "$(query 'length(Policies)' dlm get-lifecycle-policies)" = 1 ]
        """
    ),
    Row(
      title: "Take a backup now",
      limit: ([.tutorial, .stack], "If the cluster has daily backups"),
      script: "follow 1; cluster.sh restore $(date -u +%F) --dry-run; said 'Restore to '"
    ),
    // The boot `test-backup` covers the temporary broker, which is the same for every cluster.
    Row(title: "Test a backup", script: "\(backUp)\nfollow 1; said 'Restore to '"),
    Row(
      title: "Restore",
      script: "\(backUp)\nfollow 1; has 2026-12-21T03:00; called 'kafka-transactions .*find-hanging'",
      changes: everything
    ),
  ]

  private static let onCall: [Row] = [
    Row(title: "On call", script: "follow 1; said '^healthy$'"),
    Row(title: "An alarm has fired", script: "inline 'cluster.sh shell 1 df'; inline 'cluster.sh shell 1 sudo'"),
    Row(
      title: "Silence an alarm",
      limit: ([.tutorial, .stack], "If your cluster has [alarms]"),
      script: """
        follow 1 2
        alarm=$(sed -n 's/.*enable-alarm-actions --alarm-names //p' lab/calls)
        [ "$(query 'length(MetricAlarms)' cloudwatch describe-alarms --alarm-names $alarm)" = 1 ]
        """
    ),
    Row(
      title: "Undo a change",
      script: """
        cp profiles/$CLUSTER.yaml good.yaml
        PAGE=docs/change.md TITLE='Change a Kafka setting' edit 1
        echo 'RETENTION_HOURS: 720' > lab/fatal; render; fails cluster.sh roll
        cp good.yaml profiles/$CLUSTER.yaml; follow 1; \(rolled); skip 2
        """
    ),
    Row(
      title: "Undo a change",
      variant: "a new AMI",
      script: """
        old=$(images); publish_image second; cluster.sh roll --new-image
        follow 2; said $old
        EDIT=s/ami-0123456789abcdef0/$old/ PAGE=docs/change.md TITLE='Update the operating system' edit 1
        follow 1
        [ "$(images)" = $old ]
        """,
      changes: allInstances
    ),
  ]

  private static let changes: [Row] = [
    Row(title: "Apply a change", script: "follow 1; \(rolled)"),
    Row(title: "Change a Kafka setting", script: "edit 1; follow 1; \(rolled); grep 720 lab/i-*/docker-compose.yml"),
    Row(title: "Change the heap", script: "edit 1; apply; \(rolled); grep 1536m lab/i-*/docker-compose.yml"),
    Row(title: "Add a script", script: "echo date > profiles/company.sh; edit 1; apply", changes: allInstances),
    Row(
      title: "Add alarms",
      variant: "the first ones",
      limit: ([.pasted], "unless the cluster has alarms already"),
      script: "edit 1; apply; follow 1",
      changes: allInstances
    ),
    Row(
      title: "Add alarms",
      variant: "another recipient",
      limit: ([.tutorial, .stack], "unless the cluster has alarms already"),
      script: "edit 1; apply; follow 1"
    ),
    Row(
      title: "Add metrics",
      script: "give_secrets; edit 1; LOCAL_PORT=23000 follow 1; said 'localhost:23000.*user admin'",
      changes: allInstances
    ),
    Row(
      title: "Add a user",
      limit: ([.tutorial], "This needs a [secured]"),
      script: "give_secrets; edit 1; follow 1; said 'Logged in as shop'"
    ),
    Row(title: "Add a service", script: "edit 1; apply; \(rolled)", changes: "instances 1"),
    Row(
      title: "Update the operating system",
      script: "publish_image second; follow 1; images | cmp - lab/latest",
      changes: allInstances
    ),
    Row(title: "Change the instance type or other EC2 settings", script: "edit 1; apply", changes: allInstances),
    Row(
      title: "Larger disks",
      script: """
        edit 1; follow 1
        [ "$(query 'Volumes[].Size' ec2 describe-volumes --volume-ids $(cut -f 3 before) | xargs)" = '200 200 200' ]
        """
    ),
    Row(
      title: "Restart a broker",
      script: "echo healthy > lab/output-status; on_node 1 1; called 'systemctl restart kafka-node'"
    ),
    Row(title: "From one broker to three", limit: ([], "This is for a cluster with a single broker")),
    Row(
      title: "More brokers",
      script: "\(scaleOut); said 'All partitions are on brokers 1,2,3,4,5,6'",
      changes: "instances 4 5 6, volumes 4 5 6"
    ),
    Row(
      title: "Fewer brokers",
      script: """
        (TITLE='More brokers'; \(scaleOut)); rm lab/moving
        follow 1
        if has_shared_group; then follow 2; else skip 2; fi
        sed -i 's/count: 6/count: 3/' profiles/$CLUSTER.yaml; rm -rf output/$CLUSTER/broker-[456]; seq 3 > lab/brokers
        render; inline 'cluster.sh launch'
        if [ -e lab/no-claim ]; then aws ec2 terminate-instances --instance-ids $REMOVED; fi
        """
    ),
  ]

  private static let scaleOut: String = """
    edit 1; seq 6 > lab/brokers; follow 1
    if has_shared_group; then follow 2; else skip 2; fi
    follow 3 4
    """

  private static let security: [Row] = [
    Row(
      title: "If a node is compromised",
      script: """
        old=$(instance_of 2)
        see 'The data volume is lost' follow 1
        for broker in 2 1 3; do EDIT=s/BROKER/$broker/ inline 'cluster.sh replace'; done
        said "terminate $old"
        if grep -q ^security profiles/$CLUSTER.yaml; then
          for step in 1 2 3; do inline 'cluster.sh renew'; done
          said 'Step 3 of 3 is complete'
          give_secrets; EDIT=s/USER/client/ inline 'cluster.sh connect'
        else
          section | grep 'Without `security`, skip'
        fi
        """,
      changes: "instances 1 2 3, volumes 2"
    )

  ]
}
