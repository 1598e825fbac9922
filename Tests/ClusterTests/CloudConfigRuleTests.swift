import TestSupport
import Testing

/// The user's own cloud-config, packages, keys and policies.
@Suite struct CloudConfigRuleTests {
  private func config(_ keys: String, on system: String = "amazon-linux-2023", _ more: String = "") -> String {
    profile(nodes: 1, release: "8.3.0", "instance: {operating_system: \(system)}\ncloud_config: {\(keys)}\n\(more)")
  }

  @Test(arguments: [
    ("«apt»: {proxy: a}", "amazon-linux-2023", "ubuntu-24.04"),
    ("«yum_repos»: {}", "ubuntu-22.04", "amazon-linux-2023"),
    ("users: [default, {name: a, «ssh_import_id»: [a]}]", "amazon-linux-2023", "ubuntu-24.04"),
    ("write_files: [{path: /a, «source»: {uri: b}}]", "amazon-linux-2023", "ubuntu-24.04"),
  ])
  func `a key is reported only where cloud-init ignores it`(keys: String, ignoring: String, supporting: String) {
    expect(config(keys, on: ignoring), gives: .warning("ignored-key"))
    expect(MarkedText(config(keys, on: supporting)).text)
  }

  @Test(arguments: [
    ("«repo_upgrade»: security", "ignored-key"), ("hostname: «'{{ v1.instance_id }}'»", "jinja-template"),
    ("ssh_authorized_keys: [«~/.ssh/id_rsa.pub»]", "invalid-ssh-key"),
    (#"write_files: [{path: /etc/sysctl.d/a.conf, content: «"a = 1\nnet.ipv4.ip_forward = 0"»}]"#, "broker-cut-off"),
    (#"write_files: [{path: /etc/sysctl.d/a.conf, content: «net/ipv4/conf/all/forwarding=0»}]"#, "broker-cut-off"),
    ("write_files: [{path: /etc/modprobe.d/a.conf, content: «install overlay /bin/false»}]", "broker-cut-off"),
    ("runcmd: [«echo 0 > /proc/sys/net/ipv4/ip_forward»]", "broker-cut-off"),
    ("runcmd: [«iptables -t nat -F»]", "broker-cut-off"),
    ("runcmd: [«systemctl mask docker.service»]", "broker-cut-off"),
    ("ca_certs: {«remove_defaults»: true}", "broker-cut-off"),
  ])
  func `a setting that would surprise gets a warning`(keys: String, id: String) {
    expect(config(keys), gives: .warning(id))
  }

  @Test(arguments: [
    "runcmd: [sysctl -w net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=0, iptables -F INPUT]",
    "write_files: [{path: /etc/sysctl.d/a.conf, content: '# net.ipv4.ip_forward = 0'}]",
    "runcmd: ['docker ps --format {{.Names}}']", "packages: [jq, [htop, 3.2.1-87.amzn2023]]",
    "write_files: [{path: /var/lib/cloud/scripts/per-boot/a, permissions: '0755', content: date}]",
  ])
  func `a harmless setting gets none`(keys: String) { expect(config(keys)) }

  @Test func `other formats and package managers are rejected`() {
    expect(profile(nodes: 1, "cloud_config: «'#!/bin/sh'»"), gives: .error("wrong-type"))
    expect(config("packages: [«{»snap: [a]}]"), gives: .error("wrong-type"))
    expect(config("packages: [[a, «'1; reboot'»]]"), gives: .error("bad-package"))
  }

  @Test func `the late start of commands, a closed SSH port and a password are reported`() {
    expect(config("«runcmd»: [date]"), besides: [], gives: .note("late-commands"))
    let key = "ssh_authorized_keys: [«ssh-ed25519 AAAAC3»]"
    expect(config(key), besides: [], gives: .warning("closed-ssh-port"))
    expect(MarkedText(config(key, "network: {administrators: [10.0.0.0/8]}")).text, besides: [])
    expect(profile(nodes: 1, "instance: {key_name: «ops.pem»}"), gives: .warning("invalid-ssh-key"))
    expect(
      config("password: a").replacing("cluster: test", with: "cluster: «test»"),
      gives: .warning("secrets-in-user-data")
    )
  }

  @Test(arguments: ["policies: [«'arn:aws:iam::1:policy/a'»]", "policies: [«a b»]", "profile: own, policies: [«a»]"])
  func `a policy that can't be attached is rejected`(keys: String) {
    expect(profile(nodes: 1, "instance: {\(keys)}"), gives: .error("bad-policy"))
  }

  @Test func `more policies than IAM allows for one role are rejected`() {
    let names = (1...25).map { "p\($0), " }.joined()
    expect(profile(nodes: 1, "instance: {policies: [\(names)«p26»]}"), gives: .error("bad-policy"))
  }

  @Test func `a script that is not executable, reboots or mounts the data volume gets a warning`() {
    let file = "{path: «/var/lib/cloud/scripts/per-instance/a.sh», content: date}"
    expect(config("write_files: [\(file)]"), gives: .warning("script-not-executable"))
    expect(config("runcmd: [«reboot»]"), gives: .warning("script-reboots"))
    expect(config("runcmd: [«mount /dev/sdf /mnt»]"), gives: .warning("script-uses-data-volume"))
  }

  @Test(arguments: [
    ("mkfs.xfs -f /dev/sdf", true), ("sudo mkfs -t ext4 /dev/xvdf", true), ("wipefs -a /dev/sdf", true),
    ("dd if=/dev/zero of=/dev/sdf", true), ("wipefs /dev/sdf", false), ("mkfs.xfs /dev/nvme1n1", false),
    ("mkfs.xfs $DISK", false),
  ])
  func `only a command that certainly erases the data volume is an error`(command: String, isCertain: Bool) {
    let id = "script-uses-data-volume"
    expect(config("runcmd: [«\(command)»]"), gives: isCertain ? .error(id) : .warning(id))
  }

  @Test func `a later Ubuntu LTS gets a warning`() {
    expect(
      profile(nodes: 1, "instance: {operating_system: «ubuntu-26.04»}"),
      gives: .warning("unknown-operating-system")
    )
  }

  private func commands(_ list: String) -> String {
    let tool = "kafka-node tool kafka-topics"
    let expanded = list.replacing("CREATE", with: "\(tool) --create --topic").replacing(
      "DELETE",
      with: "\(tool) --delete --topic"
    )
    return config("runcmd: [\(expanded)]", "topics: {orders: }")
  }

  @Test(arguments: [
    "«DELETE a»", "«CREATE a; DELETE b»", "«DELETE a», CREATE a", "«CREATE orders; DELETE orders»",
    "«echo DELETE a | sh»",
    "«echo $(DELETE a)»", "«echo DELETE a > /s.sh», sh /s.sh", "«echo @daily root DELETE a > /etc/cron.d/a»",
    "«echo x >&2; DELETE a»", #"«"cat > /a <<E\nit's\nE\nDELETE a"»"#,
    "«CREATE $t; for t in $(kafka-topics --list); do DELETE $t; done»",
  ])
  func `a command that deletes the user's topics is rejected`(list: String) {
    expect(commands(list), besides: incidentalWarnings.union(["not-on-node"]), gives: .error("destructive-job"))
  }

  @Test(arguments: [
    "CREATE smoke-$(hostname) && DELETE smoke-$(hostname)", "CREATE a --partitions 1, DELETE a",
    #"echo "alias r=\"DELETE\"" >> /root/.bashrc"#, "aws s3 sync --delete s3://a/kafka-topics /opt/kafka-topics",
    #""cat > /usr/bin/r <<'E'\nDELETE $1\nE", chmod +x /usr/bin/r"#, #"echo "never; DELETE a" | tee /etc/motd"#,
    "ln -s /opt/kafka-delete-records /usr/bin",
  ])
  func `a command that deletes none is accepted`(list: String) { expect(commands(list)) }
}
