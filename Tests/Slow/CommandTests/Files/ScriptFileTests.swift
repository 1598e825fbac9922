import Foundation
import TestSupport
import Testing

/// The profile's `scripts`, and the warnings about the user's scripts and commands.
@Suite(.waiting) struct ScriptFileTests {
  private static let base = "cluster: shop\nrelease: 8.3.0\nnodes: {count: 1, host: kafka.internal}\n"

  @Test func `scripts are read beside the profile that lists them, and run in order even if one fails`() throws {
    let scratch = try Scratch()
    try scratch.write(Self.base + "scripts: [z.sh, my tools/a.sh]\n", to: "base/base.yaml")
    try scratch.write("#!/bin/sh\r\necho 'z: ${A}'\r\nexit 3\r\n", to: "base/z.sh")
    // The boot scenario `firewall` has the real systemd.
    try scratch.write("printf 'https_proxy=a $b\\0'", to: "bin/systemd-run")
    try scratch.write("[[ $BASH ]] && printenv https_proxy", to: "base/my tools/a.sh")
    try scratch.write("extends: base/base.yaml\n", to: "shop.yaml")
    let outcome = try scratch.shell(
      """
      "$PROGRAM" render shop.yaml --stdout --encoding plain 2> /dev/null | /usr/bin/python3 -c '
      import os, sys, yaml
      for file in yaml.safe_load(sys.stdin)["write_files"]:
          if "scripts/" in file["path"]:
              path = "." + file["path"]
              os.makedirs(os.path.dirname(path), exist_ok=True)
              open(path, "w").write(file["content"].replace(" /usr/local", " ./usr/local").replace(" /etc/", " ./etc/"))
              os.chmod(path, int(file["permissions"], 8))'
      mkdir -p etc/kafka-node; chmod +x bin/*; PATH=$PWD/bin:$PATH var/lib/cloud/scripts/per-instance/*; cat etc/kafka-node/*
      """
    )
    #expect(
      outcome.output == "z: ${A}\na $b\nkafka-node: 01-z.sh failed with status 3. \n01-z.sh failed with status 3. ",
      "\(outcome)"
    )
  }

  @Test func `all unusable scripts are reported at their entries`() throws {
    let scratch = try Scratch()
    try scratch.write(
      Self.base + "scripts:\n- missing.sh\n- binary\n- config\n- mime\n- python\n- cr\n- large\n",
      to: "shop.yaml"
    )
    try scratch.write(Data([0x7F, 0, 0xFF]), to: "binary")
    try scratch.write("#cloud-config\n", to: "config")
    try scratch.write("MIME-Version: 1.0\n", to: "mime")
    try scratch.write("\n#!/usr/bin/env python3\n", to: "python")
    try scratch.write("#!/bin/sh\rdate\r", to: "cr")
    try scratch.write(String(repeating: "date\n", count: 100_000), to: "large")
    let outcome = try scratch.run(["render", "shop.yaml"])
    let lines = outcome.errors.matches(of: /shop.yaml:(\d+):3: error: .*\[bad-script\]/).map(\.1)
    #expect(
      outcome.status == 1 && lines == (5...11).map { "\($0)" } && !scratch.exists("output/shop"),
      "\(outcome.errors)"
    )
  }

  @Test(arguments: [
    ("mkfs -t xfs -f /dev/xvdf", "script-uses-data-volume"), ("sudo mkfs.ext4 /dev/nvme1n1", "script-uses-data-volume"),
    ("DISK=/dev/sdf\nmount \"${DISK}\" /mnt", "script-uses-data-volume"),
    ("mount /dev/sdg /data", "script-uses-data-volume"),
    ("for d in $(lsblk -dn); do wipefs -a $d; done", "script-uses-data-volume"),
    ("mkfs.xfs /dev/sdg && mount /dev/sdg /logs", ""), ("mkswap /swapfile; df /data; ls /dev/nvme1n1", ""),
    ("mkdir -p /data/logs", "broker-cut-off"), ("date >>/data/boots", "broker-cut-off"),
    ("mkdir -p /data /database/a; ls /data/", ""), ("cat > /etc/docker/daemon.json <<END\n{}\nEND", "docker-settings"),
    ("echo {} > /etc/docker/daemon.json", "docker-settings"),
    ("needs-restarting -r || reboot", "script-reboots"), ("sudo shutdown -r +1", "script-reboots"),
    ("systemctl reboot", "script-reboots"), ("echo reboot later # reboot", ""),
    ("DD_API_KEY=0123456789abcdef bash install.sh", "secrets-in-user-data"),
    ("login --password hunter22", "secrets-in-user-data"),
    ("curl https://me:hunter22@example.com/a", "secrets-in-user-data"),
    ("curl -H 'X-Api-Key: 0123456789abcdef' example.com", "secrets-in-user-data"),
    ("curl -H \"Authorization: Bearer 0123456789abcdef\" example.com", "secrets-in-user-data"),
    ("curl -H \"X-aws-ec2-metadata-token: $TOKEN\" example.com", ""),
    ("TOKEN=$(cat /run/token); KEY_FILE=/etc/key", ""),
    ("docker login -u ci \\\n  -p hunter22", "secrets-in-user-data"),
    ("echo 'ops:hunter22' | chpasswd", "secrets-in-user-data"),
    ("curl -u ci:hunter22 example.com", "secrets-in-user-data"),
    ("cat > a <<E\nDB_PASS = hunter22\nE", "secrets-in-user-data"),
    ("adduser --disabled-password deploy", ""), ("echo \"deploy:$PASSWORD\" | chpasswd", ""),
    ("echo 'passwd: compat' > a", ""),
    ("dnf install parted \"$extra\"", ""), ("mkfs.xfs -L \"$label\" /dev/sdg", ""),
    ("fallocate -l 1G $a; mkswap $a; lsblk", ""),
    ("a=$(lsblk)\nmkswap $a", "script-uses-data-volume"),
    ("/sbin/mkfs.ext4 \"/dev/$a\" > /dev/null", "script-uses-data-volume"),
    ("token = response.text", ""), ("DB_SECRET=prod/db", ""),
    ("iptables -F", ""), ("iptables -P INPUT DROP", "broker-cut-off"), ("ufw allow from 198.18.0.0/24\nufw enable", ""),
    ("echo 'done; reboot now'", ""), ("cat > a <<'E'\nreboot\nE", ""), ("cp /etc/docker/daemon.json /root", ""),
    ("a=$(curl 169.254.169.254/latest/meta-data/mac)", "metadata-without-token"),
    ("until docker exec broker true; do sleep 1; done", "script-needs-broker"),
    ("echo ${var.team}", "script-is-template"), ("curl -w '%{http_code}' ${url}", ""),
  ])
  func `a script that endangers the node is reported, without its secret`(script: String, id: String) throws {
    let scratch = try Scratch()
    try scratch.write(Self.base + "scripts: [a.sh]\n", to: "shop.yaml")
    try scratch.write(script, to: "a.sh")
    let outcome = try scratch.run(["render", "shop.yaml"])
    #expect(
      outcome.errors.matches(of: /(?:warning|error): .*\[(.*)\]/).map { String($0.1) } == (id.isEmpty ? [] : [id]),
      "\(outcome.errors)"
    )
    #expect(outcome.status == (outcome.errors.contains("erases the data volume") ? 1 : 0))
    #expect(!outcome.errors.contains("hunter22") && !outcome.errors.contains("0123456789abcdef"))
  }

  /// The ids of the warnings about a script.
  private func problems(in script: String) throws -> [String] {
    let scratch = try Scratch()
    try scratch.write(Self.base + "scripts: [a.sh]\n", to: "shop.yaml")
    try scratch.write(script, to: "a.sh")
    let outcome = try scratch.run(["check", "shop.yaml"])
    #expect(outcome.status == (outcome.errors.contains("erases the data volume") ? 1 : 0), "\(outcome.errors)")
    return outcome.errors.matches(of: /(?:warning|error): .*\[(.*)\]/).map { String($0.1) }
  }

  @Test(arguments: [
    "sudo bash -c 'COMMAND'", "sudo -u root COMMAND", "timeout 60 COMMAND", "LC_ALL=C COMMAND", "retry COMMAND",
    "[ $# -eq 0 ] && COMMAND", "sudo bash << E\nCOMMAND\nE", "cat << E | sh\nCOMMAND\nE", "eval \"COMMAND\"",
    "echo 'COMMAND' | sh", "n=$((1 << bits))\nCOMMAND", "echo it\\'s time; COMMAND",
    "true \(String(repeating: "a ", count: 600)); COMMAND",
  ])
  func `a wrapped command gets its warning`(wrapper: String) throws {
    let commands = ["mkfs.xfs -f /dev/sdf", "reboot", "cp a /etc/docker/daemon.json", "systemctl disable docker"]
    let script = commands.map { wrapper.replacing("COMMAND", with: $0) }.joined(separator: "\n")
    #expect(
      try problems(in: script).sorted() == [
        "broker-cut-off", "docker-settings", "script-reboots", "script-uses-data-volume",
      ]
    )
  }

  @Test(arguments: [
    "echo /dev/sdf | xargs mkfs.xfs", "lsblk -dpn | awk '{print $1}' | xargs wipefs -a", "mkfs.xfs `cat disk`",
    "local d=/dev/xvdf\nmount \"${d}\" /mnt", "logs=/dev/sdg\nmkfs.xfs $1", "parted /dev/sdf mklabel gpt print",
    "cat >> /etc/fstab << E\nUUID=a /data xfs defaults 0 0\nE", "mkfs.$type /dev/sdf", "any wrapper mkfs.xfs /dev/sdf1",
    "spare() {\n  lsblk -dpno NAME\n}\nd=$(spare)\nmkswap \"$d\"", "mkswap \"$disk\"",
    "m() { mount $1 /mnt; }\nm /dev/sdf", "cat > /opt/a << E\nmkfs.xfs /dev/sdf\nE\nsh /opt/a",
  ])
  func `the data volume is recognized however it is named`(script: String) throws {
    #expect(try problems(in: script) == ["script-uses-data-volume"])
  }

  @Test(arguments: [
    "PASSWORD='!Passw0rd'", "PASSWORD='pa$$word'", "login --token _abcdefg", "echo 'password: correcthorse' > a",
    "# API_KEY=hunter22", "login --no-password --token hunter22", "TOKEN=hunter22 SECRET=arn:aws:a",
    "CLIENT_SECRET=wJalr/KMDENG", "TOKEN=\(String(repeating: "eyJ0", count: 400))",
  ])
  func `a secret is found whatever its characters and neighbors`(script: String) throws {
    #expect(try problems(in: script) == ["secrets-in-user-data"])
  }

  @Test(arguments: [
    "d=/dev/sdg\nmkfs.xfs $d", "d=$(losetup -f a)\nmkfs.xfs $d", "mount | grep /data", "grep /data /etc/fstab",
    "parted /dev/nvme0n1 print", "echo 'no mkfs.xfs /dev/sdf'", "date # mkfs.xfs /dev/sdf; reboot", "shred -u $key",
    "grep -c 'reboot' log", "echo 'never systemctl disable docker'", "cp /data/a /tmp", "SECRET=arn:aws:a",
    "# Fetch the token: needed for IMDSv2", "cat > /etc/motd << E\nNever run mkfs on /dev/sdf\nE",
    "cat << E\nmkfs.xfs /dev/sdf\nE",
    "echo \"$(date) no mkfs on $d\" >&2", "echo 'no mkfs /dev/sdf' | tee -a notes", "true || die \"mkfs failed on $d\"",
    "echo 'api_key: ENC[datadog_api_key]' >> a",
  ])
  func `a harmless line that resembles a mistake gets no warning`(script: String) throws {
    #expect(try problems(in: script).isEmpty)
  }

  @Test(arguments: ["#Cloud-init hook for our agent", "#Includes the agent", "## Template: node setup", "#include jq"])
  func `a first comment that only resembles a cloud-init header is accepted`(comment: String) throws {
    #expect(try problems(in: "\(comment)\ndate\n").isEmpty)
  }

  @Test func `a warning names the line, in a script, in a file that a command runs, and in a command`() throws {
    let scratch = try Scratch()
    try scratch.write("date\n\n  TOKEN=hunter22; reboot\n", to: "a.sh")
    try scratch.write(
      Self.base + """
        scripts: [a.sh]
        cloud_config:
          write_files:
          - {path: /opt/by-hand, content: reboot}
          - path: /opt/b
            content: |
              date
              reboot
          runcmd:
          - bash /opt/b
          - reboot
        """,
      to: "shop.yaml"
    )
    let errors = try scratch.run(["check", "shop.yaml"]).errors
    let places = errors.matches(of: /(\S+): warning: .*script-reboots/).map(\.1).sorted()
    #expect(places == ["a.sh:3:3", "shop.yaml:11:7", "shop.yaml:14:5"] && !errors.contains("hunter22"), "\(errors)")
  }

  @Test func `a script arrives byte for byte, apart from a BOM and CRLF`() throws {
    let scratch = try Scratch()
    try scratch.write("\u{FEFF}#!/bin/sh\r\ncut -d\\ \r\n\ta\t\n\n\nend", to: "10")
    let found = try scratch.shell(
      """
      "$PROGRAM" render quickstart --set 'scripts=[10]' > /dev/null
      /usr/bin/python3 '\(Scratch.checkout.path)/Tests/Slow/CommandTests/Files/node_files.py' output/* |
        jq -j '.[0].files["/usr/local/lib/kafka-node/scripts/01-10"]'
      """
    )
    #expect(found.output == "#!/bin/sh\ncut -d\\ \n\ta\t\n\n\nend")
  }

  @Test func `a file that the profile only writes is not run`() throws {
    let file = "cloud_config={write_files: [{path: /usr/local/lib/kafka-node/scripts/01-a, content: date}]}"
    let outcome = try Scratch().run(["render", "quickstart", "--stdout", "--set", file])
    #expect(outcome.status == 0 && !outcome.output.contains("kafka-node-scripts"))
  }
}
