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
    try scratch.write("https_proxy=a\n", to: "etc/environment")
    try scratch.write("[[ $BASH ]] && printenv https_proxy", to: "base/my tools/a.sh")
    try scratch.write("extends: base/base.yaml\n", to: "shop.yaml")
    let outcome = try scratch.shell(
      """
      "$PROGRAM" render shop.yaml --stdout 2> /dev/null | /usr/bin/python3 -c '
      import os, sys, yaml
      for file in yaml.safe_load(sys.stdin)["write_files"]:
          if "scripts/" in file["path"]:
              path = "." + file["path"]
              os.makedirs(os.path.dirname(path), exist_ok=True)
              open(path, "w").write(file["content"].replace(" /usr/", " ./usr/").replace(" /etc/", " ./etc/"))
              os.chmod(path, int(file["permissions"], 8))'
      var/lib/cloud/scripts/per-instance/*
      """
    )
    #expect(
      outcome.output == "z: ${A}\nkafka-node: ./usr/local/lib/kafka-node/scripts/01-z.sh failed with status 3\na\n",
      "\(outcome)"
    )
  }

  @Test func `all unusable scripts are reported at their entries`() throws {
    let scratch = try Scratch()
    try scratch.write(Self.base + "scripts:\n- missing.sh\n- binary\n- config\n", to: "shop.yaml")
    try scratch.write(Data([0x7F, 0, 0xFF]), to: "binary")
    try scratch.write("#cloud-config\n", to: "config")
    let outcome = try scratch.run(["render", "shop.yaml"])
    let lines = outcome.errors.matches(of: /shop.yaml:(\d):3: error: .*\[bad-script\]/).map(\.1)
    #expect(outcome.status == 1 && lines == ["5", "6", "7"] && !scratch.exists("output/shop"), "\(outcome.errors)")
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
  ])
  func `a script that endangers the node gets a warning, which repeats no secret`(script: String, id: String) throws {
    let scratch = try Scratch()
    try scratch.write(Self.base + "scripts: [a.sh]\n", to: "shop.yaml")
    try scratch.write(script, to: "a.sh")
    let outcome = try scratch.run(["render", "shop.yaml"])
    #expect(
      outcome.errors.matches(of: /warning: .*\[(.*)\]/).map { String($0.1) } == (id.isEmpty ? [] : [id]),
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0 && !outcome.errors.contains("hunter22") && !outcome.errors.contains("0123456789abcdef"))
  }
}
