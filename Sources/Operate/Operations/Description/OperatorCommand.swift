import Cluster
import Text

/// A command that `cluster.sh` hands to `kafka-cloud-init operate`, in the order of the help.
package enum OperatorCommand: String, CaseIterable, Sendable {
  case prepare, connect, status, lag, logs, shell, ui, tunnel, stop, start, move, topics, renew, authority
  case uploadBundle = "upload-bundle"

  /// Those that the cluster has a use for.
  static func all(of cluster: Cluster) -> [Self] {
    allCases.filter {
      switch $0 {
      case .renew: cluster.isSecured
      case .authority: cluster.security?.parameter != nil
      case .uploadBundle: cluster.bundlePath != nil
      default: true
      }
    }
  }

  package enum Option: String, Sendable {
    case verbose = "--verbose"
    case yes = "--yes"
    case dryRun = "--dry-run"
    case apply = "--apply"
    case authority = "--authority"
    case blankVolumes = "--blank-volumes"
  }

  /// Its options, besides `--verbose` and `--yes`, which all commands accept.
  package var options: [Option] {
    switch self {
    case .connect, .status, .lag, .logs, .shell, .ui, .tunnel: []
    case .stop, .start, .move, .authority, .uploadBundle: [.dryRun]
    case .prepare: [.dryRun, .blankVolumes]
    case .topics: [.apply, .dryRun]
    case .renew: [.authority, .dryRun]
    }
  }

  /// The names of its operands, in brackets if they are optional.
  package var operands: [String] {
    switch self {
    case .prepare, .status, .stop, .start, .topics, .renew, .authority, .uploadBundle: []
    case .move: ["BROKER,BROKER..."]
    case .connect, .tunnel: ["[USER]"]
    case .lag: ["[GROUP]"]
    case .logs: ["BROKER", "[SERVICE]"]
    case .shell: ["BROKER", "[COMMAND]"]
    case .ui: ["[SERVICE]"]
    }
  }

  /// The synopsis, and the indented lines that explain it.
  package var help: [String] {
    [([rawValue] + operands + options.map { "[\($0.rawValue)]" }).joined(separator: " ")]
      + explanation.bytewise.split(separator: "\n").map { "  \($0)" }
  }

  private var explanation: String {
    switch self {
    case .prepare:
      """
      Create what pasted user-data needs, and print what to select in the EC2 console. It never creates or changes a launch template, Auto
      Scaling group or instance. Run it again once the instances exist, to check your settings, and to add DNS records, backups and alarms.
      --blank-volumes allows a blank volume for each broker whose data volume is lost.
      It finishes its work, and then exits with status 1 if an instance has another broker's user-data, is in a zone or VPC in which it
      cannot work, or lacks its tags, its data volume's tags, its security group or a role that its boot needs. Other mistakes are warnings.
      """
    case .connect:
      """
      Produce and consume a test record, then print connection settings for applications.
      On a secured cluster, log in as the user, and save its client settings in secrets/USER, which git ignores. This runs as root on a
      node, so anyone who may run it can read the certificate authority (CA).
      """
    case .status:
      "Print one line for each broker, any problems and what to do about them, and the age of the newest backup."
    case .lag: "Print the lag of a consumer, share or streams group, or of all groups, for each partition."
    case .logs:
      "Print the last 200 log lines of the broker or another container. For the boot log, use `boot` as SERVICE."
    case .shell: "Open a shell on the broker's instance, or run a command there."
    case .ui:
      "Forward a web UI to localhost until you press Ctrl-C, and print its login. To use another port: LOCAL_PORT=8081 ./cluster.sh ui"
    case .stop: "Stop Kafka and the instances, to save money. Data volumes, private addresses and host names are kept."
    case .start: "Start a stopped cluster, and wait until it is ready for clients."
    case .move:
      "Reassign all partitions to these brokers, throttled to 50 MB/s. If interrupted, run it again to resume."
    case .topics:
      """
      List the topics, and how they differ from the profile. --apply changes them without a restart, as roll does.
      To create a topic, add it to `topics` in the profile (docs/use.md).
      """
    case .renew:
      """
      Renew every node's certificates without a restart. --authority replaces the certificate authority (CA) and the passwords
      in three steps. Run it once for each step, and update the clients in between.
      """
    case .authority:
      """
      Create the certificate authority (CA) if it does not exist. launch does this too. If you deploy with CloudFormation or
      Terraform yourself, run this during the deployment: the nodes wait for the CA. --yes does not replace a CA that was deleted.
      """
    case .uploadBundle:
      """
      Upload bundle.sh to Parameter Store. It holds the files that do not fit into the user-data. If you paste the user-data yourself,
      run this after each render and before you launch instances. `launch`, `roll`, a stack and a Terraform module store it themselves.
      """
    case .tunnel:
      """
      Forward Kafka to localhost until you press Ctrl-C, and print client settings. The tunnel carries less than 1 MB/s per broker.
      If the cluster has Schema Registry, it is forwarded too. To give it another port: LOCAL_PORT=18081 ./cluster.sh tunnel
      iam/developer.json allows this command. On a secured cluster, its holder needs an operator's secrets/USER from connect.
      """
    }
  }
}
