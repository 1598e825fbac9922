import AWS
import Operations
import Text
import YAML

/// Shows in the plan what a saved plan of Terraform does.
struct TerraformChanges: Planning {
  private static let volumes: String = "aws_ebs_volume.broker_"

  let draft: Draft
  let saved: TerraformPlan

  func plan(labelingBy label: (String) throws -> String, isUpdate: Bool) throws {
    let losses: [TerraformPlan.Change] = saved.changes.filter {
      $0.destroys && $0.address.bytewise.contains(Self.volumes)
    }
    for change in losses { console.log("\(change.action.rawValue) \(change.address)") }
    guard losses.isEmpty else {
      throw Failure(
        "this plan would destroy data volumes, so it was not applied. If their addresses changed, add a `moved` block."
      )
    }
    for change in saved.changes {
      let sentence: String = "\(change.action.rawValue) \(try label(change.address))."
      if change.destroys { draft.plan.allow(.delete, on: [change.address], sentence) } else { draft.plan.add(sentence) }
    }
    // A first deployment can have imported its volumes.
    try saved.changes.filter { isUpdate || $0.address.bytewise.contains(Self.volumes) }.forEach(planRisks)
  }

  private func planRisks(of change: TerraformPlan.Change) throws {
    let (address, risks): (String, Risks) = (change.address, Risks(draft: draft))
    /// Nil if the value stays the same.
    func values(_ read: (YAMLNode) -> YAMLNode?) -> (old: String?, new: String?)? {
      let (old, new): (String?, String?) = (change.before.flatMap(read)?.text, change.after.flatMap(read)?.text)
      return old == new ? nil : (old, new)
    }
    if address.bytewise.contains(Self.volumes), case (let old?, _?)? = values({ $0["size"] }) {
      try draft.checkIsNotShrunk(address, from: Int(old) ?? 0)
    }
    if address.bytewise.contains("aws_dlm_lifecycle_policy."),
      case (let old?, _?)? = values({ $0.descendants.firstResult { $0["retain_rule"] }?.items.first?["interval"] })
    {
      risks.planBackups(keptFor: Int(old))
    }
    if case (_, let arn?)? = values({ $0["policy_arn"] }) {
      risks.planPolicies(beyond: cluster.resources.managedPolicies.filter { $0 != arn })
    }
    guard !address.bytewise.hasSuffix("_from_nodes"),
      let port: Int = address.bytewise.split(separator: "_ingress_rule.port_").dropFirst().first.flatMap({
        Int($0.prefix(before: "_"))
      })
    else { return }
    for attribute in ["cidr_ipv4", "prefix_list_id", "referenced_security_group_id"] {
      guard let (old, new) = values({ $0[attribute] }) else { continue }
      if let new { risks.planOpening(of: port, to: new) }
      if let old { risks.planClosing(of: port, to: old) }
    }
  }
}
