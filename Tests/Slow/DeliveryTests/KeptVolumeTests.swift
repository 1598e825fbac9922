import Foundation
import TestSupport
import Testing

/// Data volumes and roles in use survive when they leave the Terraform or CloudFormation files.
@Suite(.waiting, .serialized) struct KeptVolumeTests {
  private static func pair(_ cluster: String) -> String {
    profile(cluster, release: "8.3.0", "").replacing("count: 3", with: "count: 2")
  }

  /// Shell functions for the scripts of this suite.
  private static let functions = """
    \(region)
    apply() {
      terraform -chdir=$1/terraform get > /dev/null
      terraform -chdir=$1/terraform apply -no-color -auto-approve > log 2>&1 || { tail -n 40 log; exit 1; }
    }
    volumes() {
      aws ec2 describe-volumes --filters Name=tag:kafka-cluster,Values=$1 Name=tag-key,Values=kafka-broker-id \
        --query 'sort(Volumes[].VolumeId)' --output text
    }
    """

  private static let cluster = "tf-moved"

  /// A root module as version 0.1 wrote it.
  private static let single = URL(filePath: #filePath).deletingLastPathComponent()
    .appending(path: "single-module.tf.json")

  /// Applies version 0.1's module and then today's, and copies the result to `applied`.
  private func applyTwice() throws -> (scratch: Scratch, outcome: Outcome) {
    let scratch = try Scratch()
    try scratch.write(
      Self.pair(Self.cluster) + "lifecycle_hook: true\nroute53: {zone_id: Z0123456789}\n",
      to: "cluster.yaml"
    )
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.functions)
      folder=output/\(Self.cluster)
      render --delivery terraform
      cp $folder/terraform/variables.tf.json .
      rm -r $folder/terraform
      mkdir $folder/terraform
      sed "s/\"IMAGE\"/\"$IMAGE\"/" \(Self.single.path) > $folder/terraform/main.tf.json
      /usr/bin/python3 - variables.tf.json $folder/terraform/main.tf.json << 'END'
      import json, re, sys
      # The first broker has the formerly shared role.
      text = open(sys.argv[2]).read().replace('"kafka-\(Self.cluster)-broker-1"', '"kafka-\(Self.cluster)"')
      module = json.loads(re.sub(r"(aws_iam_\\w+)[.]broker_1", r"\\1.nodes", text))
      for kind, resources in module["resource"].items():
          if kind.startswith("aws_iam_"): resources["nodes"] = resources.pop("broker_1")
      module["variable"] = json.load(open(sys.argv[1]))["variable"]
      json.dump(module, open(sys.argv[2], "w"))
      END
      apply $folder
      before=$(volumes \(Self.cluster))
      # A clean checkout, as in CI. Its policy needs the tags that docs/secure.md describes.
      aws ec2 create-tags --tags Key=kafka-cluster,Value=\(Self.cluster) --resources $(aws ec2 describe-launch-templates \
        --launch-template-names \(Self.cluster)-broker-{1,2} --query 'LaunchTemplates[].LaunchTemplateId' --output text)
      mv $folder/terraform/terraform.tfstate .
      rm -r output
      render --delivery terraform
      mv terraform.tfstate $folder/terraform/
      apply $folder
      grep -cE 'has moved to module.kafka|[(]moved from aws_' log
      # Each broker now has its own role with more permissions, and the hooks are separate resources. Nothing else
      # changes.
      grep -o '# .* will be .*' log | sort
      grep '^Plan:' log
      terraform -chdir=$folder/terraform plan -no-color -detailed-exitcode > log 2>&1 || { tail -n 40 log; exit 1; }
      [ "$(volumes \(Self.cluster))" = "$before" ]
      cp -r output applied
      aws iam list-instance-profiles --output text \
        --query "InstanceProfiles[?starts_with(InstanceProfileName, 'kafka-\(Self.cluster)')].[InstanceProfileName, Roles[0].RoleName]" | sort
      terraform -chdir=$folder/terraform output -json | /usr/bin/python3 -c '
      import json, sys
      for name, output in sorted(json.load(sys.stdin).items()):
          if name in ("bootstrap_servers", "ui_url", "autoscaling_group_names"): print(json.dumps(output["value"]))
      '
      """,
      in: scratch,
      withTerraform: true
    )
    return (scratch, outcome)
  }

  @Test(.enabled(if: hasTerraform, missingTerraform))
  func `an upgrade from the first release moves the resources, and keeps the old role and all volumes`() throws {
    let (scratch, outcome) = try applyTwice()
    #expect(outcome.status == 0 && outcome.errors.isEmpty, "\(outcome)")
    let resources = try #require(
      JSONSerialization.jsonObject(with: Data(contentsOf: Self.single)) as? [String: Any]
    )
    let types = try #require(resources["resource"] as? [String: [String: Any]])
    #expect(
      outcome.output == """
        \(types.filter { !$0.key.hasPrefix("aws_iam_") }.values.map(\.count).reduce(3, +))
        # module.kafka.aws_autoscaling_group.broker_1 will be updated in-place
        # module.kafka.aws_autoscaling_group.broker_2 will be updated in-place
        # module.kafka.aws_autoscaling_lifecycle_hook.broker_1 will be created
        # module.kafka.aws_autoscaling_lifecycle_hook.broker_2 will be created
        # module.kafka.aws_ebs_volume.broker_1 will be updated in-place
        # module.kafka.aws_ebs_volume.broker_2 will be updated in-place
        # module.kafka.aws_iam_instance_profile.broker_1 will be created
        # module.kafka.aws_iam_role.broker_1 will be created
        # module.kafka.aws_iam_role_policy.broker_1 will be created
        # module.kafka.aws_iam_role_policy.broker_2 will be updated in-place
        # module.kafka.aws_launch_template.broker_1 will be updated in-place
        # module.kafka.aws_launch_template.broker_2 will be updated in-place
        Plan: 5 to add, 7 to change, 0 to destroy.
        kafka-tf-moved\tkafka-tf-moved
        kafka-tf-moved-broker-1\tkafka-tf-moved-broker-1
        kafka-tf-moved-broker-2\tkafka-tf-moved-broker-2
        ["tf-moved-broker-1", "tf-moved-broker-2"]
        {"PLAINTEXT": "kafka-1.example:29092,kafka-2.example:29092", \
        "PLAINTEXT_HOST": "kafka-1.example:9092,kafka-2.example:9092"}
        "http://kafka-1.example:8080"

        """
    )
    try checkDepartures(scratch)
  }

  /// Ways in which volumes can leave an applied configuration, and how many Terraform must then forget.
  private static let departures = [
    ("another_name", 0, "", "--delivery terraform --set cluster=other --output elsewhere"),
    ("no_claim", 2, "", "--delivery terraform --set data.claim=false --output elsewhere"),
    ("another_delivery", 2, "", "--set data.claim=true --set lifecycle_hook=false"),
    (
      "another_zone", 0, "",
      "--delivery terraform --set 'nodes.zones=[ap-northeast-2a, ap-northeast-2c]' --output elsewhere"
    ),
    ("a_removed_broker", 1, "rm -r $folder/broker-2", "--delivery terraform --set nodes.count=1"),
  ]

  private func checkDepartures(_ scratch: Scratch) throws {
    let render = Self.departures.map { name, _, change, arguments in
      """
      rm -r output; cp -r applied output
      \(change)
      render \(arguments)
      [ ! -e elsewhere ] || { cp -r elsewhere/*/terraform $folder/; rm -r elsewhere; }
      cp -r output/* \(name)
      """
    }
    let names = Self.departures.map(\.0).joined(separator: " ")
    // Terraform is slow to start, so one plan covers all cases, each as a module with a copy of the state.
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.functions)
      folder=output/\(Self.cluster)
      volumes=$(volumes \(Self.cluster))
      \(render.joined(separator: "\n"))
      /usr/bin/python3 - \(names) << 'END'
      import json, sys
      state = json.load(open("applied/\(Self.cluster)/terraform/terraform.tfstate"))
      state["resources"] = [
          {**resource, "module": f"module.{name}.{resource['module']}"}
          for name in sys.argv[1:] for resource in state["resources"]
      ]
      json.dump(state, open("terraform.tfstate", "w"))
      # One provider for all, too.
      for name in sys.argv[1:]:
          main = json.load(open(f"{name}/terraform/main.tf.json"))
          main.pop("provider", None)
          json.dump(main, open(f"{name}/terraform/main.tf.json", "w"))
      json.dump({"module": {name: {"source": f"./{name}/terraform"} for name in sys.argv[1:]}}, open("all.tf.json", "w"))
      END
      terraform get > /dev/null
      # The plan fails for the volume that would change zones, and still shows the others.
      ! terraform plan -refresh=false -no-color > log 2>&1
      grep '^Error: ' log
      for name in \(names); do
        count() { grep -c "module[.]$name[.].*aws_ebs_volume.* $1" log || :; }
        echo "$name: $(count 'will be destroyed') destroyed, $(count 'will no longer be managed') forgotten"
      done
      apply $folder
      aws ec2 describe-volumes --volume-ids $volumes --query 'Volumes[].State' --output text
      terraform -chdir=$folder/terraform state list | grep -c 'aws_ebs_volume[.]'
      """,
      in: scratch,
      withTerraform: true
    )
    #expect(outcome.status == 0 && outcome.errors.isEmpty, "\(outcome)")
    let planned = Self.departures.map { "\($0.0): 0 destroyed, \($0.1) forgotten\n" }.joined()
    #expect(
      outcome.output == "Error: Instance cannot be destroyed\n\(planned)available\tavailable\n1\n",
      "\(outcome)"
    )
  }

  // MARK: Without tools

  @Test func `every resource has a moved block from the root module`() throws {
    let scratch = try rendered()
    func document(_ name: String) throws -> [String: Any] {
      try #require(
        JSONSerialization.jsonObject(with: scratch.data("output/a/terraform/\(name).tf.json")) as? [String: Any]
      )
    }
    let resources = try #require(document("kafka/main")["resource"] as? [String: [String: Any]])
    let addresses = resources.flatMap { type, named in named.keys.map { "\(type).\($0)" } }
    let moved = try #require(document("moved")["moved"] as? [[String: String]])
    #expect(Set(moved.compactMap { $0["from"] }) == Set(addresses) && moved.count == addresses.count)
    for block in moved { #expect(block["to"] == "module.kafka.\(block["from"] ?? "")") }
  }

  @Test func `the module has no provider, and reads the user-data from its own directory`() throws {
    let scratch = try rendered()
    let module = try scratch.read("output/a/terraform/kafka/main.tf.json")
    #expect(!module.contains("\"provider\""))
    let files = module.matches(of: /"\${file(?:base64)?\(\\"\${path\.module}\/([^"\\]+)\\"\)}"/).map { String($0.1) }
    #expect(files.map { $0.prefix { $0 != "." } } == ["broker-1/user-data", "broker-2/user-data"])
    for file in files { #expect(scratch.exists("output/a/terraform/kafka/\(file)")) }
    #expect(try scratch.read("output/a/terraform/main.tf.json").contains("\"source\": \"./kafka\""))
  }

  @Test func `after Terraform leaves delivery, removed blocks cover both addresses of each volume`() throws {
    let scratch = try rendered()
    #expect(
      try scratch.run(["render", "cluster.yaml", "--delivery", "launch-template", "--set", "data.claim=true"]).status
        == 0
    )
    let rest = try scratch.read("output/a/terraform/main.tf.json")
    for id in 1...2 {
      #expect(rest.contains("\"from\": \"aws_ebs_volume.broker_\(id)\""))
      #expect(rest.contains("\"from\": \"module.kafka.aws_ebs_volume.broker_\(id)\""))
    }
    #expect(!scratch.exists("output/a/terraform/kafka/main.tf.json"))
  }

  /// A cluster without an id may come from version 0.1.
  private func rendered(_ delivery: String = "terraform", hasID: Bool = false) throws -> Scratch {
    let scratch = try Scratch()
    let id = hasID ? "cluster_id: iWOXtWI5Nx82stkAYVorjQ\n" : ""
    let profile = Self.pair("a").replacing("[launch-template]", with: "[\(delivery)]")
    try scratch.write(profile + id, to: "cluster.yaml")
    #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
    return scratch
  }

  /// The addresses in a module's `removed` blocks, and its required Terraform version.
  private func removed(_ scratch: Scratch) throws -> (addresses: [String], version: String?) {
    func document(_ name: String) throws -> [String: Any] {
      try #require(
        JSONSerialization.jsonObject(with: scratch.data("output/a/terraform/\(name).tf.json")) as? [String: Any]
      )
    }
    let blocks = try document("kafka/main")["removed"] as? [[String: Any]] ?? []
    for block in blocks { #expect((block["lifecycle"] as? [String: Bool]) == ["destroy": false]) }
    // The root module has the same blocks, for the old addresses.
    let isMoved = scratch.exists("output/a/terraform/moved.tf.json")
    let moved = try isMoved ? document("moved")["removed"] as? [[String: Any]] ?? [] : []
    #expect(moved.map { $0["from"] as? String } == blocks.map { $0["from"] as? String })
    let version = (try document("kafka/versions")["terraform"] as? [String: Any])?["required_version"] as? String
    return (blocks.compactMap { $0["from"] as? String }, version)
  }

  @Test func `a module without removed blocks needs no newer Terraform`() throws {
    let removed = try removed(rendered(hasID: true))
    #expect(removed.addresses == [] && removed.version == ">= 1.4")
  }

  @Test func `the shared role of the first release is kept even without a previous render`() throws {
    let role = ["aws_iam_role.nodes", "aws_iam_role_policy.nodes", "aws_iam_instance_profile.nodes"]
    #expect(try removed(rendered()).addresses == role)
    for (hasID, isKept) in [(false, true), (true, false)] {
      let template = try rendered("cloudformation", hasID: hasID).read("output/a/cloudformation.yaml")
      #expect(template.contains("\n  Role:\n") == isKept && template.contains("\n  Profile:\n") == isKept)
    }
  }

  @Test func `a removed block stays in later renders until the resource returns`() throws {
    let scratch = try rendered(hasID: true)
    #expect(try scratch.shell("rm -r output/a/broker-2").status == 0)
    for count in [1, 1] {
      #expect(try scratch.run(["render", "cluster.yaml", "--set", "nodes.count=\(count)"]).status == 0)
      let removed = try removed(scratch)
      #expect(removed.addresses == ["aws_ebs_volume.broker_2"] && removed.version == ">= 1.7")
    }
    let check = try scratch.run(["render", "cluster.yaml", "--set", "nodes.count=1", "--check"])
    #expect(check.status == 0 && check.output.isEmpty, "\(check.output)\(check.errors)")
    #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
    #expect(try self.removed(scratch).addresses == [])
  }

  @Test func `without claim, every data volume has a removed block`() throws {
    let scratch = try Scratch()
    let profile = Self.pair("a").replacing("[launch-template]", with: "[terraform]")
    try scratch.write(profile + "data: {claim: false}\n", to: "cluster.yaml")
    #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
    #expect(try removed(scratch).addresses == ["aws_ebs_volume.broker_1", "aws_ebs_volume.broker_2"])
  }

  @Test(arguments: ["render cluster.yaml", "check cluster.yaml", "diff cluster.yaml"])
  func `an unreadable module is not overwritten, because it may list volumes`(command: String) throws {
    let scratch = try rendered()
    try scratch.write("{", to: "output/a/terraform/kafka/main.tf.json")
    let before = try scratch.tree("output")
    let outcome = try scratch.run(command.split(separator: " ").map(String.init))
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        """
        output/a/terraform/kafka/main.tf.json:2:1: error: this file is not in the generated format, so changes to the running cluster can't be checked [unreadable-earlier-output]
          help: restore it with `git checkout HEAD -- output/a/terraform/kafka/main.tf.json` or from a backup

        """
      ),
      "\(outcome.errors)"
    )
    #expect(try scratch.tree("output") == before)
  }

  @Test(arguments: ["terraform", "cloudformation"])
  func `impossible volume changes are reported with the file that creates the volume`(delivery: String) throws {
    let scratch = try rendered(delivery)
    let outcome = try scratch.run([
      "check", "cluster.yaml", "--set", "data.volume={size: 50, encrypted: false}", "--set",
      "nodes.zones=[ap-northeast-2b, ap-northeast-2b]",
    ])
    #expect(outcome.status == 1)
    let file = delivery == "terraform" ? "output/a/terraform/kafka/main.tf.json" : "output/a/cloudformation.yaml"
    for text in [
      "--set:1:20: error: EBS can't shrink the data volumes from 100 to 50 GiB",
      "--set:1:35: error: the data volumes are encrypted, and EBS can't change the encryption of an existing volume",
      "--set:1:14: error: node 1 would move to zone `ap-northeast-2b`, but its data volume must stay in `ap-northeast-2a`",
    ] { #expect(outcome.errors.contains(text), "\(outcome.errors)") }
    #expect(outcome.errors.matches(of: Regex<Substring>(verbatim: file)).count == 3, "\(outcome.errors)")
  }

  @Test(arguments: ["", "broker-1/launch-template.json"])
  func `volumes in a module count as claimed even if other files are missing`(gone: String) throws {
    let scratch = try rendered()
    if !gone.isEmpty { #expect(try scratch.shell("rm output/a/\(gone)").status == 0) }
    let outcome = try scratch.run(["render", "cluster.yaml", "--set", "data.claim=false"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        """
        --set:1:12: error: this change turns off `data.claim`, so a replacement instance would start with an empty volume instead of attaching its broker's data volume [claim-changed]
          data.claim=false
                     ^~~~~
          help: write `data: {claim: true}`. If you want a new cluster instead, rename the directory output/a

        """
      ),
      "\(outcome.errors)"
    )
  }

  @Test func `data volumes have prevent_destroy and a final snapshot`() throws {
    let module = try rendered().read("output/a/terraform/kafka/main.tf.json")
    #expect(module.matches(of: /"final_snapshot": true/).count == 2)
    #expect(module.matches(of: /"prevent_destroy": true/).count == 2)
  }

  @Test func `CloudFormation retains a data volume on deletion and on replacement`() throws {
    let template = try rendered("cloudformation").read("output/a/cloudformation.yaml")
    let volumes = template.matches(of: /Type: AWS::EC2::Volume\n/).count
    let policies = template.matches(
      of: /Type: AWS::EC2::Volume\n +Condition: .*\n +DeletionPolicy: RetainExceptOnCreate\n +UpdateReplacePolicy: Ret/
    )
    #expect(volumes == 2 && policies.count == 2)
  }

  @Test func `CloudFormation keeps the role that instances have until they are replaced`() throws {
    let scratch = try rendered("cloudformation", hasID: true)
    let old = try scratch.read("output/a/cloudformation.yaml").replacing("Broker1Role", with: "Role")
      .replacing("Broker1Profile", with: "Profile")
    try scratch.write(old, to: "output/a/cloudformation.yaml")
    for _ in 1...2 {
      #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
      let template = try scratch.read("output/a/cloudformation.yaml")
      for name in ["Role", "Profile", "Broker1Role", "Broker1Profile", "Broker2Role", "Broker2Profile"] {
        #expect(template.contains("\n  \(name):\n"), "\(name)")
      }
    }
  }
}
