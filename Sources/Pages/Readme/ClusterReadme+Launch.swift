import Bootstrap
import Catalog
import Cluster
import Delivery
import Diagnostics
import Services
import Text

/// The sections on launching and operating the cluster.
extension ClusterReadme {
  /// The section on launching, with the real paths.
  ///
  /// The recipe quotes the user's own text, such as tags, so it must not pass through `withPaths`.
  static func launch(_ recipe: PasteRecipe, _ encodings: [Encoding]) -> String {
    let cluster = recipe.cluster
    func paths(_ text: String) -> String { withPaths(text, in: recipe.directory) }
    let place =
      "Run all commands in one shell with the AWS CLI signed in, in the directory that contains `\(recipe.directory)`. Stop at the first error."
    let files = filesToPaste(cluster, encodings)
    let pasting = [
      details(
        "Paste into the console, or into your own launch template",
        cluster.usesAWSCLI ? ownTemplate(cluster, encodings) : ""
      ),
      cluster.usesAWSCLI ? recipe.text : "",
      details("The same in your own Terraform configuration", recipe.terraform),
    ]
    let stack = details(
      "Create the stack in the AWS console instead",
      cluster.delivers(.cloudformation) ? paths(stackSteps(cluster)) : ""
    )
    var parts = ["## 1. Launch", place, paths(certificateAuthority(of: cluster))]
    if cluster.launchMethod == .launchTemplate {
      let shortcut =
        "To skip the steps, run `./cluster.sh launch`. It creates no Auto Scaling group, only launch templates, instances and "
        + "their resources\(inDefaultVPC(cluster)), and waits until every broker is up."
      parts += [
        "The user-data is \(files). These steps create all that it needs.",
        cluster.isLaunchedOnlyManually ? "" : paths(shortcut),
      ]
      parts += pasting
    } else if cluster.usesAWSCLI {
      parts += [paths(launchCommand(cluster)), details("Launch with the AWS CLI instead", pasting[1]), pasting[0]]
    } else {
      parts += [
        paths(launchCommand(cluster)),
        "This cluster's user-data depends on the resources created with it. For user-data to paste into your own launch template, "
          + "use `delivery: [launch-template]`.",
      ]
    }
    return (parts + [stack]).joined(separator: "\n\n")
  }

  private static func inDefaultVPC(_ cluster: Cluster) -> String {
    cluster.network.vpc == nil && cluster.network.subnets.isEmpty ? " in your default VPC" : ""
  }

  private static func launchCommand(_ cluster: Cluster) -> String {
    let effect =
      switch cluster.launchMethod {
      case .cloudformation: "creates the whole cluster as one CloudFormation stack"
      case .terraform: "shows the plan of the Terraform module, applies it"
      case .autoscaling, .launchTemplate: "creates the Auto Scaling groups and the resources that they need"
      }
    let network =
      "Unless `\(cluster.securityGroups.first ?? "")` is in your default VPC, first set `network.vpc` and `network.subnets` in "
      + "the profile, and render again."
    return """
      \(cluster.mayLaunchInWrongVPC ? network : "")

          ./cluster.sh launch

      `launch` \(effect)\(inDefaultVPC(cluster)), and waits until every broker is up, which takes about ten minutes. To \
      follow the progress, run `./cluster.sh status` in a second terminal. If the launch fails, fix the error shown and run it again.

      \(cluster.security?.parameter == nil ? "" : "It also creates \(sharedCA(of: cluster))")
      """
  }

  static func operate(_ cluster: Cluster, policy: OperatorPolicy) -> String {
    let id = cluster.nodes[0].id
    let replacement =
      cluster.hasGroups && !cluster.claimsVolumes
      ? "The Auto Scaling group gives a new instance an empty data volume. `./cluster.sh replace \(id)` prints what to do"
      : "`./cluster.sh replace \(id)` keeps its data"
    let rows = [
      "Change a setting | Edit the profile, run `kafka-cloud-init render` again, and follow the steps that it prints",
      "Show consumer lag or logs | `./cluster.sh lag`, `./cluster.sh logs \(id)`",
      "Pause the cluster | `./cluster.sh stop`, and later `./cluster.sh start`",
      "Replace the instance of broker \(id) | \(replacement)",
      cluster.backupDays == nil ? nil : "Restore a backup | `./cluster.sh restore` lists the backups",
    ]
    return """
      ## 4. Operate

      | Task | How |
      | --- | --- |
      \(rows.compactMap { $0.map { "| \($0) |" } }.joined(separator: "\n"))

      `./cluster.sh --help` lists all commands. `iam/operator.json` has the permissions that they need. \
      \(reach(of: policy, in: cluster))

      \(details("Delete the cluster", deletion(cluster)))
      """
  }

  private static func reach(of policy: OperatorPolicy, in cluster: Cluster) -> String {
    let roles: String =
      if cluster.instanceProfile != nil {
        "**It amounts to administrator access** until you limit its statement `PassRole` to your role"
          + (policy.createsRoles && cluster.permissionsBoundary == nil
            ? ", and set `instance.permissions_boundary`." : ".")
      } else if cluster.permissionsBoundary != nil && policy.groupsCanUseAnyRole {
        "Despite the permissions boundary, its holder can use **any instance profile** through Auto Scaling. CloudFormation or Terraform prevents that."
      } else if let boundary = cluster.permissionsBoundary {
        "Through the roles that it creates, its holder can gain all that \(boundary.markdownCode) allows. Before the launch, that policy must exist, and allow what the roles need (see IAM permissions)."
      } else if policy.createsRoles {
        "**It amounts to administrator access** unless you set `instance.permissions_boundary`."
      } else {
        "If you add a feature that creates roles, it amounts to administrator access unless you set `instance.permissions_boundary`."
      }
    let size: String =
      policy.fitsManagedPolicy ? "" : " It is too large for a managed policy, so add it to a role as an inline policy."
    let untagged: String =
      " Because an earlier version rendered this cluster, the statement `Untagged` reaches other teams' resources."
    return
      "\(roles)\(policy.allowsUntagged ? untagged : "")\(size)"
  }

  /// What the policies reach beyond the cluster, for a reviewer who lacks docs/iam.md.
  static func exceptions(of policy: OperatorPolicy) -> String {
    let reach: [String?] = [
      "read the settings of EC2, Auto Scaling\(policy.has(.dns) ? ", Route 53" : "") and KMS, including the user-data of all launch templates",
      "list the names of all parameters, and read the output of any Run Command whose ID they know",
      "launch instances in any VPC, with any security group or AMI",
      policy.has(.groups) ? "register them with any load balancer" : nil,
      policy.has(.dns)
        ? "create a private hosted zone that hides any domain, in any VPC unless `network.vpc` is set" : nil,
      policy.has(.backup)
        ? "copy or delete other teams' data through the backup role, which can snapshot any volume and delete any snapshot unless a "
          + "permissions boundary limits it" : nil,
      policy.has(.stack) && policy.has(.authorityKey) ? "add an alias to any KMS key, through the stack" : nil,
      policy.createsRoles
        ? "let another account assume the cluster's roles, so check their trust policies when an operator leaves" : nil,
    ]
    return """
      `iam/operator.json` runs commands as root on the nodes. It is safest in an account of its own, because its holder can also:

      \(reach.compactMap(\.self).map { "- \($0)" }.joined(separator: "\n"))

      The program's docs/iam.md lists each such action. `iam/developer.json` is for `tunnel`. It lists the region's instances and volumes, \
      and reaches every TCP port of the nodes, including those without a login.
      """
  }

  private static func deletion(_ cluster: Cluster) -> String {
    let isPasted = cluster.launchMethod == .launchTemplate
    let groups = cluster.nodeGroups.map {
      "    aws autoscaling delete-auto-scaling-group\(cluster.region.map { " --region \($0)" } ?? "") "
        + "--auto-scaling-group-name \($0.name) --force-delete"
    }
    let ownGroups = """
      First delete the Auto Scaling \(groups.count == 1 ? "group" : "groups") that you created. Otherwise, new instances replace the terminated ones:

      \(groups.joined(separator: "\n"))
      """
    let hasCA = cluster.security?.parameter != nil
    let remaining = [
      cluster.backupDays == nil ? nil : "the daily snapshots",
      cluster.managedZone == nil ? "the DNS records with their hosted zone" : nil,
      isPasted ? cluster.sessionRole.map { "the IAM role `\($0)`, if you created it" } : nil,
    ].compactMap(\.self)
    return """
      \(isPasted && cluster.isPastedIntoGroups ? ownGroups : "")

      | Command | Keeps, and AWS bills for |
      | --- | --- |
      | `./cluster.sh delete` | the data volumes\(hasCA ? " and the CA" : ""), for the next launch |
      | `./cluster.sh delete --and-data` | a final snapshot of each data volume, which never expires\(hasCA ? ", and the CA" : "") |
      | `./cluster.sh delete --and-data --no-snapshot` | no data volume and no final snapshot\(hasCA ? ". It deletes the CA" : "") |

      \(remaining.isEmpty ? "" : "All three keep \(formattedList(remaining)). ")If snapshots remain, `delete` prints the command that deletes them.
      """
  }
}
