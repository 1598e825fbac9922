import Catalog
import Cluster
import Diagnostics
import Text
import YAML

/// The configuration of systemd and Docker on a node.
enum SystemFiles {
  private static let units = "/etc/systemd/system"

  static func all(of cluster: Cluster, networkCount: Int) -> [NodeFile] {
    // systemd does not give services the system's environment, which is where a proxy is set.
    let environment: String = cluster.userDataFormat.layout == .baseline ? "" : "EnvironmentFile=-/etc/environment\n"
    var files = [
      NodeFile(
        path: "\(units)/kafka-node.service",
        content: service(deletesRecord: cluster.managedZone != nil, environment)
      ),
      NodeFile(
        path: "\(units)/kafka-node-boot.service",
        content: bootService(in: cluster.userDataFormat.layout) + environment
      ),
      NodeFile(path: "\(units)/docker.service.d/kafka-node.conf", content: dockerDropIn(of: cluster)),
      NodeFile(path: "/etc/docker/daemon.json", content: dockerSettings(of: cluster, networkCount: networkCount)),
    ]
    if cluster.userDataFormat.layout != .baseline {
      files.append(NodeFile(path: "\(units)/kafka-room.service", content: roomService))
    }
    if cluster.alarmReceiver != nil { files += alarms(environment) }
    if cluster.isSecured { files += renewal(environment) }
    return files
  }

  /// The script with which cloud-init runs the profile's `scripts`, before `runcmd` starts Kafka.
  ///
  /// /etc/environment is where a proxy is set. The time limit keeps a script that hangs from holding back the broker.
  static func scriptRunner(of cluster: Cluster) -> [YAMLNode] {
    let text: String = """
      #!/bin/bash
      set -a
      [ ! -e /etc/environment ] || . /etc/environment
      set +a
      for script in \(Cluster.scriptDirectory)/*; do
        timeout -k 10 15m "$script" || echo "kafka-node: $script failed with status $?"
      done

      """
    let file: YAMLNode = [
      "path": "/var/lib/cloud/scripts/per-instance/kafka-node-scripts", "permissions": .string("0755"),
      "content": .literal(text),
    ]
    return cluster.hasScripts ? [file] : []
  }

  /// The shell function that writes the files and runs `commands`, for user-data that has no space for them as YAML.
  static func installer(of files: [NodeFile], in cluster: Cluster) -> String {
    let lines: [String] =
      files.map { "  install -Dm 644 /dev/stdin \($0.path) << 'EOF'\n\($0.content)EOF\n" }
      + commands(of: cluster).map { "  \($0) || true\n" }
    return "# Installs and starts the units. cloud-init runs this once.\nstep_units() {\n\(lines.joined())}\n"
  }

  /// The commands that cloud-init runs at the end of an instance's first boot.
  ///
  /// Run `systemctl enable` before the other commands. If the instance loses power before the unit is enabled, Kafka
  /// won't start on later boots.
  static func commands(of cluster: Cluster) -> [String] {
    [
      "systemctl enable kafka-node",
      // Restart Docker if the AMI already runs it, so that it reads the new settings.
      "systemctl try-restart docker",
      "systemctl start kafka-node",
    ] + (cluster.isSecured ? ["systemctl enable --now kafka-node-renewal.timer"] : [])
  }

  /// The commands that run before the profile's own, which may need the broker and the profile's packages.
  static func prerequisites(of cluster: Cluster) -> [String] {
    ["until kafka-node status --json | grep -q '\"up\": true'; do sleep 10; done"]
      + (cluster.packages.isEmpty ? [] : ["kafka-node extra-packages"])
  }

  /// Returns the profile's `write_files`, plus a copy of each kafka-node.service drop-in for kafka-node-boot.service.
  ///
  /// Such drop-ins typically set a proxy, which the boot steps need too.
  static func withBootDropIns(_ files: [YAMLNode]) -> [YAMLNode] {
    files.flatMap { file -> [YAMLNode] in
      guard var copy = file.mapping, let path = copy["path"]?.scalar?.text,
        path.bytewise.contains("system/kafka-node.service.d/")
      else { return [file] }
      copy["path"] = .string(path.bytewise.replacing("kafka-node.service.d/", with: "kafka-node-boot.service.d/"))
      return [file, YAMLNode(.mapping(copy))]
    }
  }

  /// The systemd unit that starts and stops Kafka.
  ///
  /// The unit has no running process. This stops the needrestart tool from restarting Kafka after a library update.
  ///
  /// On shutdown, the unit first deletes the node's DNS record and then stops the broker. In the opposite order, EC2
  /// could cut the power before a slow broker has stopped, leaving the DNS record behind.
  private static func service(deletesRecord: Bool, _ environment: String) -> String {
    """
    [Unit]
    After=docker.service
    Wants=kafka-node-boot.service
    [Service]
    RemainAfterExit=yes
    \(deletesRecord ? "\(environment)ExecStop=-/usr/bin/timeout 30 /usr/sbin/kafka-node leave\n" : "")\
    ExecStop=-/usr/sbin/kafka-node stop_containers
    TimeoutStopSec=10min
    [Install]
    WantedBy=multi-user.target

    """
  }

  /// The systemd unit that runs and retries the boot steps.
  ///
  /// Restarting this unit leaves the containers running. systemd restarts it if it is killed, for example for lack of
  /// memory.
  ///
  /// The code of `Baseline` relies on SIGPIPE, which systemd ignores by default.
  private static func bootService(in layout: CodeLayout) -> String {
    """
    [Unit]
    After=kafka-node.service
    PartOf=kafka-node.service
    [Service]
    ExecStart=/usr/sbin/kafka-node service
    RemainAfterExit=yes
    Restart=on-failure
    \(layout == .baseline ? "IgnoreSIGPIPE=no\n" : "")StandardOutput=journal+console

    """
  }

  /// The systemd unit that stops Kafka before the data volume is full, and before a shutdown.
  ///
  /// It does not stop with kafka-node.service, so it also protects containers that an operator has started by hand.
  private static let roomService: String = """
    [Unit]
    After=docker.service
    [Service]
    ExecStart=/usr/sbin/kafka-node watch_volume
    ExecStop=-/usr/sbin/kafka-node stop_at_shutdown
    TimeoutStopSec=10min
    Restart=always
    StandardOutput=journal+console

    """

  /// The systemd drop-in that makes Docker depend on the data volume.
  ///
  /// In a secured cluster, the drop-in also runs `kafka-node guard`, which blocks non-root access to the instance
  /// metadata service. If the AMI's firewall can't block that access, the broker starts anyway.
  private static func dockerDropIn(of cluster: Cluster) -> String {
    """
    [Unit]
    RequiresMountsFor=\(cluster.data.mount.value)
    [Service]
    ExecStartPre=/usr/sbin/kafka-node check_volume
    \(cluster.isSecured ? "ExecStartPre=-/usr/sbin/kafka-node guard\n" : "")
    """
  }

  /// The contents of Docker's daemon.json.
  ///
  /// `live-restore` keeps the broker running during a Docker update, and the `local` driver rotates logs.
  private static func dockerSettings(of cluster: Cluster, networkCount: Int) -> String {
    let networks = cluster.network.containers
    let pool = #"{"base": "\#(networks.composePool)", "size": \#(networks.length(of: networkCount))}"#
    let daemon = #"{"live-restore": true, "log-driver": "local", "bip": "\#(networks.bridge)""#
    return #"\#(daemon), "default-address-pools": [\#(pool)]}"# + "\n"
  }

  /// The service and timer that send metrics to CloudWatch.
  ///
  /// Only errors go to the journal.
  private static func alarms(_ environment: String) -> [NodeFile] {
    [
      NodeFile(
        path: "\(units)/kafka-alarms.service",
        content: """
          [Service]
          Type=oneshot
          ExecStart=/usr/sbin/kafka-node report
          StandardOutput=null
          StandardError=journal
          \(environment)
          """
      ),
      NodeFile(
        path: "\(units)/kafka-alarms.timer",
        content: """
          [Timer]
          OnActiveSec=0
          OnUnitInactiveSec=1min
          AccuracySec=1s
          [Install]
          WantedBy=timers.target

          """
      ),
    ]
  }

  /// The service and timer that renew the certificates of a secured node.
  private static func renewal(_ environment: String) -> [NodeFile] {
    [
      NodeFile(
        path: "\(units)/kafka-node-renewal.service",
        content: """
          [Service]
          Type=oneshot
          ExecStart=/usr/sbin/kafka-node renewal
          \(environment)
          """
      ),
      NodeFile(
        path: "\(units)/kafka-node-renewal.timer",
        content: """
          [Timer]
          OnCalendar=daily
          RandomizedDelaySec=12h
          [Install]
          WantedBy=timers.target

          """
      ),
    ]
  }
}
