import Profile
import Diagnostics
import TestSupport
import Testing
import YAML

struct CloudConfigTests {
  // MARK: Types

  @Test(arguments: [
    "users: [default, {name: a, groups: [b], uid: 1001, sudo: 'ALL=(ALL) ALL', ssh_authorized_keys: [k], lock-passwd: false}]",
    "users: 'default,ann'", "users: [default, [ann, ben], {snapuser: a@b.example}]", "users: {default: , ann: {}}",
    "groups: [a, {b: [c, d]}, {e: f}]", "groups: a", "ssh_pwauth: no", "ssh_pwauth: unchanged", "package_update: yes",
    "ntp: {enabled: true, pools: [0.pool.ntp.org], config: {confpath: /etc/chrony.conf}}", "ntp: ~",
    "chpasswd: {expire: false, users: [{name: a, type: RANDOM}, {name: b, password: c, type: hash}]}",
    "apt: {proxy: 'http://a', primary: [{arches: [default], uri: 'http://b'}], sources: {c.list: {source: 'deb d'}}}",
    "yum_repos: {a: {baseurl: 'http://b', enabled: true, priority: 5}}", "locale: en_US.UTF-8", "timezone: Asia/Seoul",
    "swap: {filename: /swap, size: 1G, maxsize: 1073741824}", "hostname: a",
    "ca_certs: {trusted: [c], remove-defaults: true}",
    "growpart: {mode: auto, devices: [/]}", "growpart: {mode: off}", "resize_rootfs: noblock", "final_message: up",
    "phone_home: {url: 'http://a', post: all, tries: 3}",
    "rsyslog: {configs: ['*.* @a', {content: b, filename: 10-c.conf}]}",
    "write_files: [{path: /a, content: b, permissions: '0644', owner: 'c:d', encoding: b64, append: true, defer: false}]",
    "write_files: [{path: /a, source: {uri: 'http://b', headers: {c: d}}}]", "disable_root: false", "runcmd: [[a, b]]",
    "ssh_genkeytypes: [rsa, ed25519]", "apt_pipelining: 5", "apt_pipelining: none", "keyboard: {layout: de}",
  ])
  func `safe keys that match cloud-init's schema are accepted`(_ key: String) throws {
    let mapping = "{" + key + "}"
    _ = try profile(minimal + "cloud_config: \(mapping)\n")
  }

  @Test(arguments: [
    "users: «5»", "users: [default, «5»]", "users: [default, {name: «yes»}]",
    "users: [default, {name: a, expiredate: «2032-09-01»}]", "users: [default, {name: a, system: «1»}]",
    "users: [default, {name: a, ssh_authorized_keys: «k»}]", "users: [default, {name: a, inactive: «5»}]",
    "timezone: «[»a]", "timezone: «~»", "hostname: «0x1F»", "hostname: «1_000»", "hostname: «12:30»", "hostname: «1.5»",
    "package_update: «'yes'»", "ntp: {servers: «a»}", "ntp: «true»", "growpart: {mode: «most»}",
    "swap: {filename: /swap, size: «1.5»}", "ssh_genkeytypes: [«x25519»]", "write_files: [{path: /a, content: «5»}]",
    "write_files: [{path: /a, append: «'true'»}]", "puppet: «5»",
  ])
  func `a value of the wrong type for cloud-init's schema is rejected`(_ key: String) {
    let isUnassessed = key.hasPrefix("puppet")
    let error = ExpectedDiagnostic.error("wrong-type")
    if isUnassessed {
      expect(minimal + "cloud_config: {«puppet»: «5»}\n", gives: .warning("unchecked-key"), error)
    } else {
      expect(minimal + "cloud_config: {\(key)}\n", gives: error)
    }
  }

  @Test func `an unsupported encoding is rejected`() {
    expect(minimal + "cloud_config: {write_files: [{path: /a, encoding: «base32»}]}\n", gives: .error("wrong-type"))
  }

  @Test(arguments: [
    "users: [default, «{»gecos: a}]", "phone_home: «{»tries: 5}", "keyboard: «{»model: a}",
    "apt: {primary: [«{»uri: a}]}",
  ])
  func `a missing required cloud-init key is reported`(_ key: String) {
    expect(minimal + "cloud_config: {\(key)}\n", gives: .error("missing-key"))
  }

  // MARK: Names

  @Test(arguments: [
    "«packges»: [a]", "«write-files»: []", "«usrs»: []", "«timezon»: a", "«boot_cmd»: []",
    "users: [default, {«nmae»: x}]", "ntp: {«server»: [a]}", "write_files: [{path: /a, «permision»: '0644'}]",
    "apt: {sources: {a: {«sorce»: b}}}",
  ])
  func `a misspelled key gets a suggestion`(_ key: String) {
    expect(minimal + "cloud_config: {\(key)}\n", gives: .error("unknown-key"))
  }

  @Test(arguments: [
    "ansible", "chef", "lxd", "puppet", "snap", "zypper", "system_info", "reporting", "ubuntu_pro", "salt_minion",
  ])
  func `a key with unassessed effects is passed through with a warning`(_ key: String) throws {
    expect(minimal + "cloud_config: {«\(key)»: {a: b}}\n", gives: .warning("unchecked-key"))
  }

  @Test(arguments: ["«x-ours»: 5", "users: [default, {name: a, «zzzzzzzz»: 5}]"])
  func `a key unknown to cloud-init is passed through with a warning`(_ key: String) {
    expect(minimal + "cloud_config: {\(key)}\n", gives: .warning("unchecked-key"))
  }

  // MARK: Harmful keys

  @Test(arguments: ["cloud_init_modules", "cloud_config_modules", "cloud_final_modules"])
  func `cloud-init's module lists can't be replaced`(_ key: String) {
    expect(minimal + "cloud_config: {«\(key)»: [runcmd]}\n", gives: .error("refused-key"))
  }

  @Test(arguments: [
    ("lxd", "{init: {«storage_create_device»: /dev/sdf}}"), ("lxd", "{«preseed»: a}"), ("system_info", "{«paths»: {}}"),
  ])
  func `harmful nested keys are rejected`(_ key: String, _ value: String) {
    expect(minimal + "cloud_config: {«\(key)»: \(value)}\n", gives: .warning("unchecked-key"), .error("refused-key"))
  }

  @Test(arguments: ["users: ann", "users: []", "users: {ann: {}}", "users: ['default ', ann]"])
  func `every form of users must include the default user`(_ key: String) {
    expect(minimal + "cloud_config: {«users»\(key.dropFirst(5))}\n", gives: .error("no-default-user"))
  }

  // MARK: Paths

  @Test(arguments: [
    "/etc/fstab", "/etc/crypttab", "/etc/containerd/config.toml", "/etc/default/docker", "/etc/sysconfig/docker",
    "/var/lib/docker/a", "/etc/docker", "/etc/systemd/system/docker.service.d/zz.conf",
    "/lib/systemd/system/docker.service", "/usr/lib/systemd/system/docker.socket",
    "/run/systemd/system/kafka-node.service", "/var/run/systemd/system/containerd.service.d/a.conf",
    "/etc/systemd/system/data.mount", "/etc/systemd/system/data.automount", "/etc/systemd/system/service.d/a.conf",
    "/etc/systemd/system/kafka-.service.d/a.conf", "/etc/systemd/system/kafka-node.service.d/a.conf",
    "/etc/systemd/system/multi-user.target.wants/kafka-node.service", "/etc/cloud/cloud.cfg.d/99.cfg",
    "/etc/cloud/cloud.cfg", "/var/lib/cloud/instance/a", "/dev/nvme1n1", "/dev/sdf", "/proc/sysrq-trigger",
    "/sys/a", "/etc/repart.d/a.conf",
  ])
  func `a file that would break the broker is rejected with a reason`(_ path: String) {
    expect(minimal + "cloud_config: {write_files: [{path: «\(path)»}]}\n", gives: .error("refused-path"))
  }

  @Test(arguments: [
    "/sbin/kafka-node", "/bin/kafka-node", "/usr/local/sbin/kafka-node", "/usr/local/bin/kafka-node", "/etc/kafka-node",
    "/run/kafka-node/disk", "/var/run/kafka-node/disk", "/opt/kafka-node.new/a", "/etc", "/etc/systemd/system",
  ])
  func `reserved paths are also rejected through symbolic links and as parent directories`(_ path: String) {
    expect(minimal + "cloud_config: {write_files: [{path: «\(path)»}]}\n", gives: .error("taken-path"))
  }

  @Test(arguments: [
    ("{path: /etc/docker/daemon.json, content: '{\"registry-mirrors\": [\"https://mirror.example\"], \"live-restore\": true, "
      + "\"log-driver\": \"local\", \"default-address-pools\": []}'}"),
    ("{path: /etc/systemd/system/docker.service.d/limits.conf, content: \"[Service]\\nLimitNOFILE=100000\\n\"}"),
    ("{path: /a, permissions: 0755}"),
  ])
  func `harmless Docker settings and unquoted file modes are accepted`(file: String) {
    expect(minimal + "cloud_config: {write_files: [\(file)]}\n")
  }

  @Test func `daemon.json must be JSON and can't override settings that the cluster needs`() {
    expect(
      minimal + "cloud_config: {write_files: [{path: /etc/docker/daemon.json, content: «'{\"iptables\": false}'»}]}\n",
      gives: .error("refused-key")
    )
    expect(
      minimal + "cloud_config: {write_files: [{path: /etc/docker/daemon.json, content: «mirror»}]}\n",
      gives: .error("bad-file")
    )
  }

  private static let all = #""live-restore": true, "log-driver": "local", "default-address-pools": []"#

  @Test(arguments: [#""debug": 1"#, #""registry-miror": []"#, #""default-ulimits": {}"#])
  func `settings that keep Docker from starting are rejected`(_ setting: String) {
    let path = "/etc/docker/daemon.json"
    let file = "cloud_config: {write_files: [{path: \(path), content: «'{\(setting), \(Self.all)}'»}]}\n"
    expect(minimal + file, gives: .error("docker-settings"))
    if setting.contains("ulimits") {
      // Only Amazon Linux passes `--default-ulimit` to Docker.
      expect(minimal + MarkedText(file).text + "instance: {operating_system: debian-13}\n")
    }
  }

  @Test(arguments: [
    (#""firewall-backend": "nftables""#, "amazon-linux-2023", "ubuntu-24.04"),
    (#""bip6": "fd00::1/64""#, "debian-13", "ubuntu-22.04"),
    (#""graph": "/docker""#, "amazon-linux-2023", "debian-12"), (#""proxies": {}"#, "debian-12", "amazon-linux-2023"),
  ])
  func `a Docker setting must exist in the operating system's Docker`(_ setting: String, _ bad: String, _ good: String)
  {
    let file =
      "cloud_config: {write_files: [{path: /etc/docker/daemon.json, content: «'{\(setting), \(Self.all)}'»}]}\n"
    expect(minimal + file + "instance: {operating_system: \(bad)}\n", gives: .error("docker-settings"))
    expect(minimal + MarkedText(file).text + "instance: {operating_system: \(good)}\n")
    expect(
      minimal + file + "instance: {operating_system: \(bad), image: ami-0123456789abcdef0}\n",
      gives: .warning("docker-settings")
    )
  }

  @Test func `containerd's socket can't be set, because Docker's unit sets it`() {
    expect(
      minimal
        + "cloud_config: {write_files: [{path: /etc/docker/daemon.json, content: «'{\"containerd\": \"/a\"}'»}]}\n",
      gives: .error("refused-key")
    )
  }

  @Test(arguments: ["{'a': 1}", #"{"debug": true,}"#, #"{debug: true}"#, "{} # none"])
  func `YAML-only syntax is rejected as JSON`(_ text: String) {
    let file = "{path: /etc/docker/daemon.json, content: \"\(text.replacing("\"", with: "\\\""))\"}"
    let diagnostics = read(Source(name: "p", text: minimal + "cloud_config: {write_files: [\(file)]}\n")).diagnostics
      .diagnostics
    #expect(diagnostics.map(\.id) == ["bad-file"])
  }

  @Test func `custom Docker settings get a warning that lists the omitted defaults`() {
    expect(
      minimal
        + "cloud_config: {write_files: [{path: /etc/docker/daemon.json, content: «'{\"live-restore\": true}'»}]}\n",
      gives: .warning("docker-settings")
    )
  }

  @Test func `a file can't replace a parent directory of the mount point`() {
    expect(
      minimal + "data: {mount: /mnt/a/kafka}\ncloud_config: {write_files: [{path: «/mnt/a»}]}\n",
      gives: .error("refused-path")
    )
  }

  @Test func `the mount unit is recognized by its escaped name`() {
    expect(
      minimal
        + "data: {mount: /mnt/a-b/.c}\ncloud_config: {write_files: [{path: «'/etc/systemd/system/mnt-a\\x2db-.c.mount'»}]}\n",
      gives: .error("refused-path")
    )
  }

  @Test(arguments: ["/etc/\u{301}/../kafka-node/a", "/etc/a\u{600}/../fstab", "/a/..\u{200D}/../x"])
  func `combining characters can't hide a parent directory reference`(_ path: String) {
    expect(minimal + "cloud_config: {write_files: [{path: «'\(path)'»}]}\n", gives: .error("bad-path"))
  }

  @Test(arguments: [
    "/etc/docker/certs.d/registry.example/ca.crt", "/etc/systemd/system/docker-prune.service", "/etc/hosts", "/root/a",
    "/etc/systemd/system/kafka-node-exporter.service", "/etc/fstab.d", "/usr/local/bin/kafka-node-tool", "/database",
    "/etc/systemd/system/multi-user.target.wants/docker-prune.timer", "/etc/ssh/sshd_config.d/a.conf", "/opt/kafka/a",
  ])
  func `files at other paths are accepted`(_ path: String) {
    expect(minimal + "cloud_config: {write_files: [{path: \(path)}]}\n")
  }

  @Test(arguments: ["docker", "containerd", "kafka-node"])
  func `a systemd drop-in may configure a proxy`(_ service: String) {
    let content = "# Ours.\\n[Service]\\nEnvironment=HTTPS_PROXY=http://proxy.example:3128\\n\\n"
    let path = "/etc/systemd/system/\(service).service.d/proxy.conf"
    expect(minimal + "cloud_config: {write_files: [{path: \(path), content: \"\(content)\"}]}\n")
  }

  @Test(arguments: [
    "[Unit]\\nEnvironment=A=b\\n", "[Service]\\nExecStart=\\n", "[Service]\\nEnvironment=A=\\\\\\nExecStart=b\\n",
  ])
  func `a drop-in with other settings is rejected`(_ content: String) {
    let path = "/etc/systemd/system/docker.service.d/proxy.conf"
    expect(
      minimal + "cloud_config: {write_files: [{path: «\(path)», content: \"\(content)\"}]}\n",
      gives: .error("refused-path")
    )
  }

  @Test(arguments: ["encoding: b64", "append: true", "source: {uri: a}"])
  func `a drop-in whose full content can't be inspected is rejected`(_ more: String) {
    let path = "/etc/systemd/system/docker.service.d/proxy.conf"
    expect(
      minimal + "cloud_config: {write_files: [{path: «\(path)», content: '[Service]', \(more)}]}\n",
      gives: .error("refused-path")
    )
  }

  @Test(arguments: [
    ("swap: {filename: «/data/swap»}", "swap.filename"), ("swap: {filename: «data/swap»}", "swap.filename"),
    ("users: [default, {name: a, homedir: «/data/home/a»}]", "users[1].homedir"),
    ("users: {default: , ann: {homedir: «/data/home/ann»}}", "users.ann.homedir"),
    ("yum_repo_dir: «/data/a»", "yum_repo_dir"), ("rsyslog: {config_dir: «/data/a»}", "rsyslog.config_dir"),
    ("ntp: {config: {confpath: «/data/a»}}", "ntp.config.confpath"),
    ("apt: {sources: {a: {filename: «/data/a»}}}", "apt.sources.a.filename"),
  ])
  func `cloud-init can't create anything inside the mount point`(_ key: String, _ path: String) {
    expect(minimal + "cloud_config: {\(key)}\n", gives: .error("path-below-mount"))
  }

  @Test func `a block device is rejected as a swap file`() {
    expect(minimal + "cloud_config: {swap: {filename: «/dev/nvme1n1»}}\n", gives: .error("refused-path"))
  }

  @Test func `paths in other keys can't contain parent directory references`() {
    expect(minimal + "cloud_config: {swap: {filename: «/a/../data/swap»}}\n", gives: .error("bad-path"))
  }

  @Test func `cloud-init's output can't be redirected inside the mount point`() {
    expect(
      minimal + "cloud_config: {«output»: {all: «'>> /data/log'»}}\n",
      gives: .warning("unchecked-key"),
      .error("path-below-mount")
    )
  }

  @Test func `a file owned by a user that doesn't exist yet gets a warning`() {
    func ids(_ more: String) -> [String] {
      let file = "{path: /home/ec2-user/.vimrc, content: a, owner: 'ec2-user:ec2-user'\(more)}"
      return diagnostics(Array((minimal + "cloud_config: {write_files: [\(file)]}\n").utf8)).map(\.id)
    }
    #expect(ids("") == ["late-user"] && ids(", defer: true") == [])
  }

  // cloud-init's parser, PyYAML, fails on the first two values and on the invalid date, and turns the last into `True`.
  @Test(arguments: ["=", "<<", "2024-02-30", "yes"])
  func `command arguments are quoted so that PyYAML reads them as strings`(_ word: String) throws {
    let profile = try profile(minimal + "cloud_config: {runcmd: [[test, \(word)]]}\n")
    let text = String(decoding: YAMLNode(.mapping(profile.cloudConfig.others)).yamlBytes, as: UTF8.self)
    #expect(text == "runcmd: [[test, '\(word)']]\n")
  }

  @Test func `a file can't be the parent directory of another file`() {
    expect(
      minimal + "cloud_config: {write_files: [{path: /a/b, content: x}, {path: «/a/b/c», content: y}]}\n",
      gives: .error("bad-path")
    )
  }
}
