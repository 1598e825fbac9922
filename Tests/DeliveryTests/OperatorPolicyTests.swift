import Foundation
import TestSupport
import Testing

/// The operator's IAM policy in docs/iam.md.
@Suite struct OperatorPolicyTests {
  /// CLI commands whose IAM actions have other names (AWS CLI command reference).
  private static let aliases = [
    "cloudformation deploy": ["cloudformation:CreateChangeSet", "cloudformation:ExecuteChangeSet", "s3:PutObject"],
    "cloudformation wait": ["cloudformation:DescribeStacks"],
    "dlm create-default-role": ["iam:CreateRole", "iam:AttachRolePolicy"],
    "ec2 wait": ["ec2:DescribeInstances", "ec2:DescribeVolumes", "ec2:DescribeSnapshots"],
    "s3 mb": ["s3:CreateBucket"],
    "s3api head-bucket": ["s3:ListBucket"],
    "service-quotas get-service-quota": ["servicequotas:GetServiceQuota"],
    "configure get": [],
  ]

  private func policy() throws -> Substring {
    let page = try String(contentsOf: Scratch.checkout.appending(path: "docs/iam.md"), encoding: .utf8)
    return try #require(page.firstMatch(of: #/```json\n(.*?)```/#.dotMatchesNewlines())).1
  }

  /// The commands that any part of `cluster.sh` runs.
  ///
  /// The script exports its region, so a command with `--region` is advice that it only prints.
  private func commands() throws -> Set<String> {
    let outcome = try Scratch().shell("grep -hvE '^ *#' \(Scratch.checkout.path)/Sources/*/Commands/*.sh")
    let calls = outcome.output.matches(of: /\baws ([a-z][a-z0-9-]+ [a-z][a-z0-9-]+)( --region)?/)
    return Set(calls.filter { $0.2 == nil || $0.1 == "freetier get-account-plan-state" }.map { String($0.1) })
  }

  @Test func `the policy allows every AWS call of the script`() throws {
    let document = try JSONSerialization.jsonObject(with: Data(policy().utf8)) as? [String: Any]
    let allowed = try #require(document?["Statement"] as? [[String: Any]]).flatMap { $0["Action"] as? [String] ?? [] }
    let commands = try commands()
    #expect(commands.count > 80)
    for command in commands {
      // IAM compares actions without regard to case.
      let words = command.split(separator: " ")
      for action in Self.aliases[command] ?? ["\(words[0]):\(words[1].replacing("-", with: ""))"] {
        let isAllowed = allowed.contains { unsafe fnmatch($0.lowercased(), action.lowercased(), 0) == 0 }
        #expect(isAllowed, "docs/iam.md lacks \(action), for aws \(command)")
      }
    }
  }

  @Test func `the policy fits the size limit of a managed policy`() throws {
    #expect(try policy().count { !$0.isWhitespace } <= 6_144)
  }
}
