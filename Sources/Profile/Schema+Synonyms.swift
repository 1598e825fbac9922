import Text

/// The names that Docker Compose, Helm charts, Terraform modules and kops use for our profile keys.
extension Schema {
  /// Translates a key name from another tool into the path of the equivalent profile key.
  ///
  /// If there are several equivalents, prefers the one in the section `place`. Case and separators are ignored, so
  /// `clusterName` matches `cluster-name`.
  static func synonym(_ word: String, at place: String) -> String? {
    guard word.utf8.count <= 40 else { return nil }
    let plain = String(decoding: word.lowercased().utf8.filter { $0.isLetter || $0.isDigit }, as: UTF8.self)
    guard let paths = synonyms[plain] else { return nil }
    return paths.first { parent(of: $0) == place } ?? paths[0]
  }

  /// The path of a key's parent section, or an empty string for a top-level key.
  static func parent(of path: String) -> String {
    path.utf8.lastIndex(of: UInt8(ascii: ".")).map { String(path[..<$0]) } ?? ""
  }

  /// Help text for unsupported profile keys that users often try.
  static let unsupportedKeys = [
    "secure": "write `security: {}`",
    "secured": "write `security: {}`",
    "zookeeper":
      "to use ZooKeeper (releases up to 7.9), list `zookeeper` under `services`; later releases only support KRaft",
    "kraft": "remove `kraft`: the cluster uses KRaft unless `services` lists `zookeeper`",
    "region":
      "set `zones` under `nodes`, such as `zones: [us-east-1a, us-east-1b]`; the Region is derived from the zones",
  ]

  /// Maps a key name from another tool to the equivalent profile keys.
  ///
  /// The first key in each list is the default suggestion.
  private static let synonyms: [String: [String]] = {
    var synonyms: [String: [String]] = [:]
    for (path, words) in synonymTable {
      for word in words.split(at: " ") { synonyms[String(word), default: []].append(path) }
    }
    return synonyms
  }()

  /// Each key path with its synonyms, in lowercase and without separators.
  static let synonymTable = [
    ("cluster", "name clustername"),
    ("release", "version confluentversion cpversion kafkaversion platformversion tag"),
    (
      "nodes.count",
      "replicas replicacount brokers brokercount numberofbrokers numberofbrokernodes nodecount numnodes clustersize instances "
        + "instancecount desiredcapacity number"
    ),
    ("nodes.host", "hosts hostname hostnames domain domainname dns fqdn name"),
    ("nodes.zones", "awsregion availabilityzone availabilityzones az azs racks"),
    ("listeners", "ports advertisedlisteners"),
    ("tunnel", "laptop portforward portforwarding"),
    ("security", "tls ssl sasl auth authentication authorization acls"),
    (
      "services",
      "zookeeper controller controllers schemaregistry connect kafkaconnect restproxy ksql ksqldb kafkaui kafkamanager"
    ),
    ("services.*.heap", "heapsize heapopts kafkaheapopts javaopts memory"),
    ("services.*.environment", "env extraenv extraenvvars"),
    ("broker", "kafka config configs configuration properties serverproperties brokerconfig kafkaconfig"),
    ("broker.log.retention.hours", "retention retentionhours logretention"),
    ("topics.*.partitions", "numpartitions partitioncount"),
    ("topics.*.replicas", "replicationfactor replication"),
    ("topics.*.config", "configs configuration properties settings"),
    ("data.volume", "volumes ebs"),
    ("data.volume.size", "disk disksize storage storagesize volumesize ebsvolumesize persistence"),
    ("instance.type", "instancetype instancetypes machinetype nodetype"),
    ("instance.image", "ami amiid imageid"),
    ("instance.key_name", "sshkey sshkeyname keypair keypairname"),
    ("instance.security_groups", "securitygroup securitygroupids"),
    ("instance.tags", "labels"),
    ("network.vpc", "vpcid"),
    ("network.subnets", "subnet subnetids clientsubnets"),
    ("network.clients", "cidr cidrs cidrblocks allowedcidrs allowedcidrblocks"),
    ("route53.zone_id", "hostedzone hostedzoneid route53zone route53zoneid"),
    ("delivery", "terraform cloudformation autoscaling launchtemplate"),
    ("cloud_config", "userdata cloudinit"),
  ]
}
