import Arguments
import Catalog

/// The options of `init`.
extension Option {
  static let dev = Option(
    "dev",
    "Create one small broker without backups or passwords, to use from your machine with `cluster.sh tunnel`"
  )
  static let brokers = Option("brokers", value: Value("NUMBER"), "Number of brokers, one per instance; 3 by default")
  static let release = Option(
    "release",
    value: Value("VERSION", .suggestion(Kind.Words { Release.all.map(\.version) })),
    "Confluent Platform version; \(Release.recommended.version) by default"
  )
  static let host = Option("host", value: Value("PATTERN"), "Host names of the nodes, with `{id}` for the broker id")
  static let zones = Option(
    "zones",
    value: Value("ZONES"),
    "Availability Zones, comma-separated; brokers are assigned round-robin"
  )
  static let address = Option(
    "address",
    value: Value("ADDRESSES"),
    "Fixed private IP addresses, one per broker, for nodes without DNS"
  )
  static let asg = Option(
    "asg",
    "Write one user-data for all brokers, which run in one Auto Scaling group; a replacement instance keeps the volume, broker id and host name"
  )
  static let instanceType = Option(
    "instance-type",
    value: Value("TYPE", .suggestion(Kind.Words { InstanceType.commonNames })),
    "EC2 instance type"
  )
  static let volumeSize = Option("volume-size", value: Value("GIB"), "Size of each data volume in GiB")
  static let vpc = Option("vpc", value: Value("ID"), "VPC for the new security group")
  static let subnets = Option("subnets", value: Value("IDS"), "Subnet ids, one per zone, in the order of `--zones`")
  static let securityGroups = Option("security-groups", value: Value("IDS"), "Ids of existing security groups")
  static let clients = Option(
    "clients",
    value: Value("SOURCES"),
    "CIDR blocks, security groups or prefix lists that clients connect from, or `vpc`"
  )
  static let administrators = Option(
    "administrators",
    value: Value("RANGES"),
    "CIDR blocks that may reach the web UI and SSH"
  )
  static let email = Option(
    "email",
    value: Value("ADDRESS"),
    "Email address to notify when a broker is down or a disk fills up"
  )
  static let secure = Option(
    "secure",
    "Secure the cluster with TLS, passwords and ACLs; the default, except with `--dev`",
    synonyms: ["tls", "ssl", "sasl", "auth", "security"]
  )
  static let noSecure: Option = Option(
    "no-secure",
    "Leave out TLS, passwords and ACLs, so that every client of `--clients` can read and delete everything",
    synonyms: ["insecure", "plaintext", "unsecured"]
  )
  static let users = Option(
    "users",
    value: Value("NAMES"),
    "Application names. Each gets a user with access to topics that start with its name; implies `--secure`"
  )
  static let hostedZone = Option("hosted-zone", value: Value("ID"), "Existing Route 53 hosted zone for the host names")
  static let account = Option(
    "account",
    value: Value("ID"),
    "AWS account id; `cluster.sh` refuses to run in any other account"
  )
  static let keyName = Option("key-name", value: Value("NAME"), "Key pair for SSH")
  static let clusterID = Option("cluster-id", value: Value("ID"), "Cluster id; random by default")
}
