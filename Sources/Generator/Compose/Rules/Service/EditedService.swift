import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// One service of a node's compose file, before and after it was edited.
struct EditedService {
  let cluster: Cluster
  let node: ClusterNode
  /// The whole compose file before editing.
  let file: Mapping
  /// The service before editing.
  let written: Mapping.Entry
  /// Whether the service comes from the `--upstream` compose file.
  let isFromUpstream: Bool
  /// Whether another service waits until this one has exited.
  let isAwaited: Bool
  /// The services that are defined but don't run on this node.
  let absentServices: Set<String>
  /// The generated settings; nil for a third-party service.
  let edit: ServiceEdit?
  /// The `entrypoint` and `command` that were written for another image.
  let removedCommands: [Mapping.Entry]
  /// The settings that were written for another machine.
  let removedSettings: [LocalSettings.Removal]
  let replacementImage: String?
  /// The variables that referred to one of `absentServices`.
  let variablesOfAbsentServices: [Mapping.Entry]
  /// The service without the removed parts, before the generated settings were applied.
  let beforeSettings: Mapping
  /// The service as the node runs it.
  let entry: Mapping.Entry

  var name: String { written.key }
  var original: Mapping { written.value.mapping ?? Mapping() }
  var result: Mapping { entry.value.mapping ?? Mapping() }
  /// The profile's settings for the service; nil for a third-party service.
  var placed: PlacedService? { edit?.placed }
  /// Whether the service is neither a third-party service nor a custom service of the profile.
  var isBuiltIn: Bool { placed?.facts.service.isCustom == false }
  /// Whether an earlier node has this service, with the same commands and variables from the user.
  var isOnEarlierNode: Bool { placed.map { $0.firstIndex < node.index } ?? false }
  /// A key that the service probably can't do without, and that a profile doesn't accept.
  var composeOnlyKey: String? {
    [
      "entrypoint", "cap_add", "devices", "extra_hosts", "privileged", "security_opt", "sysctls", "ulimits",
      "working_dir",
    ].first { original[$0] != nil }
  }
  /// The variables that referred to an absent service and got a generated value.
  var regeneratedVariables: [Mapping.Entry] { variablesOfAbsentServices.filter { edit?.sets($0) == true } }
  /// The variables that referred to an absent service and are now unset.
  var removedVariables: [Mapping.Entry] { variablesOfAbsentServices.filter { edit?.sets($0) != true } }
}
