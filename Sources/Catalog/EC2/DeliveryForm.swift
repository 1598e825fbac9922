/// The kind of files that are generated to launch the instances.
package enum DeliveryForm: String, Sendable, CaseIterable {
  /// Launch template data, for the console or the AWS CLI.
  case launchTemplate = "launch-template"
  /// Auto Scaling groups, for the AWS CLI.
  case autoscaling
  case terraform
  case cloudformation

  package var hasGroups: Bool { self != .launchTemplate }

  /// Whether the tool creates every resource, tracks it in a state, and deletes it once it is removed from the files.
  package var keepsState: Bool { change != nil }

  /// For CloudFormation and Terraform: the tool's name, its output path, and the step that applies a change.
  package var change: (tool: String, path: String, step: String)? {
    switch self {
    case .launchTemplate, .autoscaling: nil
    case .terraform: ("Terraform", "terraform/", "apply with Terraform")
    case .cloudformation: ("CloudFormation", "cloudformation.yaml", "deploy the CloudFormation template")
    }
  }
}

/// How a booting instance gets its broker id.
package enum BrokerIdentity: String, Sendable, CaseIterable {
  /// From its own user-data.
  case fixed
  /// From a tag on the data volume that it attaches.
  case volume
}
