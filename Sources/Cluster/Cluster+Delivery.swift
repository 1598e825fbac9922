import Findings
import Text
package import Catalog
package import Services
import YAML

extension Cluster {
  /// The AWS region of the nodes, as far as their zones tell.
  package var region: String? { nodes.compactMap(\.zone?.value).first.flatMap(Region.ofZone) }

  /// The subnet of a node, if the profile gives one for its zone.
  package func subnet(of node: ClusterNode) -> String? { node.zone.flatMap { network.subnet(in: $0.value) } }

  /// Whether the files are to be written in a form.
  package func delivers(_ form: DeliveryForm) -> Bool { forms.contains { $0.value == form } }

  /// Whether a tool makes all there is and keeps a state of it.
  package var keepsState: Bool { forms.contains(where: \.value.keepsState) }

  /// Whether a person makes something by the AWS CLI or the console.
  package var isMadeByHand: Bool { forms.contains { !$0.value.keepsState } }

  /// Whether the instances are launched by Auto Scaling groups.
  package var hasGroups: Bool { forms.contains(where: \.value.hasGroups) }

  /// Whether a booting instance claims its data volume by its tags.
  package var claimsVolumes: Bool { data.isClaimed.value }

  /// Whether a node learns from its data volume which broker it is.
  package var hasVolumeIdentity: Bool { identity.value == .volume }

  /// The domain of the hosted zone that is made with the rest; nil for one that is there, which goes by its id.
  package var madeZone: String? { hostedZone.flatMap { $0.includes(".") ? $0 : nil } }

  /// Whether the nodes call AWS at boot, which takes the AWS CLI and rights of the instance's role.
  package var callsAWS: Bool {
    claimsVolumes || hostedZone != nil || hasLifecycleHook || security?.parameter != nil || alarmReceiver != nil
  }

  /// Whether the nodes need rights in AWS: for what they call, or to pull their images.
  package var needsRights: Bool { callsAWS || !privateImages.isEmpty }

  /// The name of what the cluster has once in AWS.
  package var stackName: String { "kafka-\(name)" }

  /// Whether the nodes tell a CloudFormation stack when they are up, for which it gives them the right.
  package var signalsStack: Bool { delivers(.cloudformation) && claimsVolumes && makesRoles }

  /// Whether roles are made for what the nodes call, since the operator names no instance profile.
  package var makesRoles: Bool { needsRights && instanceProfile == nil }

  /// Whether a security group is made, since the operator names none.
  package var makesSecurityGroup: Bool { securityGroups.isEmpty }

  /// Where the nodes find the files of monitoring if their user-data has no room for them: a path of parameters in Systems Manager; nil
  /// where there is room, or where they may read none.
  package var bundlePath: String? {
    isSecured && hasMetrics && callsAWS && makesRoles ? "/kafka-cloud-init/\(name)/board" : nil
  }

  /// The files that a node can fetch once it is up, each by the parameter that has it.
  package func laterFiles(on node: ClusterNode) -> [(parameter: String, place: String)] {
    guard let bundlePath else { return [] }
    return files(on: [node]).compactMap { file in file.copy.map { ("\(bundlePath)/\($0)", file.path) } }
  }

  /// The files that some nodes need beside their compose files.
  package func files(on nodes: [ClusterNode]) -> [ServiceFile] {
    (hasMetrics ? [ServiceFile(path: MetricsAgent.rulesPlace, MetricsAgent.rules.yamlBytes)] : [])
      + services.filter { placed in nodes.contains(where: placed.runs(on:)) }.flatMap { placed in
        let service = placed.facts.service
        return service.files(self).map { $0.moved(to: service.place(of: $0)) }
      }
  }

  /// Whether `init` gave the cluster its id.
  ///
  /// Whoever chose one before there was `init` took it from Kafka's own tool.
  package var hasIDOfInit: Bool { givenID.map { !Self.isIDOfKafka($0.value) } ?? false }

  /// Whether an id is one that `kafka-storage random-uuid` may have printed: a UUID of version 4 (RFC 9562, section 5.4), whose bits
  /// for version and variant are in the ninth and the eleventh character of its base64.
  package static func isIDOfKafka(_ id: String) -> Bool {
    let characters = Array(id)
    return characters.count == 22 && "QRST".contains(characters[8]) && "CGKOSWaeimquy26-".contains(characters[10])
  }
}
