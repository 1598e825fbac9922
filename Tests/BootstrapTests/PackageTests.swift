import Foundation
import TestSupport
import Testing

/// Which packages a node installs.
@Suite(.waiting, .needsMachine)
struct PackageTests {
  /// Hides Docker, including the host's, until a package is installed.
  private static let noDocker = "mkdir /hidden; mv /commands/dockerd /hidden; rm -f /usr/sbin/dockerd /usr/bin/dockerd"

  @Test func `a machine that has everything installs nothing and needs no network`() throws {
    let run = try Machine().run("touch /mirror-down; kafka-node packages > /dev/null; cat /calls")
    #expect(run.output == "dpkg --configure -a\n")
  }

  @Test func `Debian and Ubuntu get what is missing`() throws {
    let run = try Machine().run("\(Self.noDocker); kafka-node packages; echo status $?; cat /calls")
    #expect(
      run.output.hasSuffix(
        "status 0\ndpkg --configure -a\napt-get -qq update\napt-get -qyf install curl e2fsprogs git nvme-cli xfsprogs\n"
      ),
      "\(run.output)"
    )
  }

  @Test func `Amazon Linux gets what is missing`() throws {
    let run = try Machine().run(
      "\(Self.noDocker); rm /commands/apt-get /usr/bin/apt-get; kafka-node packages; cat /calls"
    )
    let options = "-qy --setopt=timeout=10 --setopt=amazonlinux.skip_if_unavailable=0"
    #expect(
      run.output.contains("yum \(options) install diffutils docker e2fsprogs git nvme-cli xfsprogs\n"),
      "\(run.output)"
    )
  }

  @Test func `Docker's client is installed if the daemon's package lacks it`() throws {
    let run = try Machine().run("rm -f /commands/docker /usr/bin/docker; kafka-node packages; cat /calls")
    #expect(run.output.hasSuffix("apt-get -qy install docker-cli\n"), "\(run.output)")
  }

  @Test func `a package that an installed package provides is skipped`() throws {
    let machine = try Machine(profile: Machine.plain + "\ncloud_config: {packages: [curl, jq]}\n")
    let run = try machine.run("rm /commands/apt-get /usr/bin/apt-get; kafka-node extra-packages && cat /calls")
    #expect(run.status == 0 && run.output.hasSuffix(" install jq\n"), "\(run.output)")
  }

  @Test func `the AWS CLI's snap is called without snap run`() throws {
    let machine = try Machine(profile: Machine.delivered)
    try machine.connect()
    try machine.write("eu-west-1", to: "/metadata/placement/region")
    let run = try machine.run(
      """
      mkdir -p /snap/bin /snap/aws-cli/current/bin; cp /commands/aws /snap/bin; mv /commands/aws /snap/aws-cli/current/bin
      . /etc/kafka-node/node.env; . \(supportPath); use_aws; type -p aws
      """
    )
    #expect(run.output == "/snap/aws-cli/current/bin/aws\n")
  }

  @Test func `Compose builds images without Buildx`() throws {
    let machine = try Machine()
    try machine.replace("docker", by: "echo $COMPOSE_BAKE")
    #expect(try machine.run("kafka-node compose build").output == "false\n")
  }

  @Test func `an image's own Docker is not replaced`() throws {
    let run = try Machine().run("mkdir /hidden; mv /commands/nvme /hidden; kafka-node packages; cat /calls")
    #expect(run.output.contains("nvme-cli") && !run.output.contains("docker.io"), "\(run.output)")
  }

  @Test func `an installation that a power loss interrupted is completed`() throws {
    let run = try Machine().run("touch /interrupted; kafka-node packages; echo status $?; ls /interrupted")
    #expect(run.output.contains("status 0\nls: "), "\(run.output)")
  }

  @Test func `an unreachable mirror stops a node that needs packages, with apt's error`() throws {
    let run = try Machine().run("\(Self.noDocker); touch /mirror-down; kafka-node packages")
    #expect(run.status != 0 && run.output.contains("E: Failed to fetch"), "\(run.output)")
  }

  @Test func `an unavailable package is reported and does not block the others`() throws {
    let machine = try Machine(profile: Machine.plain + "\ncloud_config: {packages: [jq, nonsense, htop]}\n")
    let run = try machine.run("echo nonsense > /unknown; kafka-node extra-packages; cat /calls")
    #expect(run.output.contains("kafka-node: could not install these packages: nonsense\n"))
    #expect(run.output.contains("install jq\n") && run.output.contains("install htop\n"))
  }

  @Test func `Docker gets an Amazon ECR login, unless it already has a configuration`() throws {
    let image = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/cp-kafka:5.3.1"
    let machine = try Machine(
      profile: Machine.plain.replacing("[zookeeper, broker]", with: "{zookeeper: , broker: {image: '\(image)'}}")
    )
    let config = "/root/.docker/config.json"
    let run = try machine.run(
      "kafka-node registries; cat /calls \(config); echo mine > \(config); kafka-node registries; cat \(config)"
    )
    #expect(run.output.contains("apt-get -qy install amazon-ecr-credential-helper\n"), "\(run.output)")
    let login = #"{"credHelpers": {"123456789012.dkr.ecr.eu-west-1.amazonaws.com": "ecr-login"}}"#
    #expect(run.output.contains("\(login)\n") && run.output.hasSuffix("mine\n"), "\(run.output)")
  }

  @Test func `Compose is copied from its image if no package installed it`() throws {
    let machine = try Machine()
    let run = try machine.run(
      "\(Machine.mount); touch /no-compose; kafka-node start; kafka-node start; grep -v ' up ' /calls"
    )
    #expect(
      run.output.contains("docker create docker/compose-bin:v2.")
        && run.output.contains("/docker-compose /usr/local/lib/"),
      "\(run.output)"
    )
    #expect(run.output.components(separatedBy: "docker create").count == 2)
  }

  @Test func `a package is retried in its version, and keeps its settings file`() throws {
    let config = "cloud_config: {packages: [{apt: [[jq, 1.10]]}]}"
    let debian = Machine.plain.replacing("type: m5.large", with: "operating_system: debian-13")
    let run = try Machine(profile: "\(debian)\n\(config)\n").run("kafka-node extra-packages; cat /calls")
    #expect(run.output.hasSuffix("--force-confold install jq=1.10\n"), "\(run.output)")
  }
}
