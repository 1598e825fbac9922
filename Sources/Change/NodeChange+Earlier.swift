import Catalog
import Services
import Text
package import YAML

/// What earlier versions of the program wrote otherwise, which asks for nothing.
extension NodeChange {
  /// Which boot steps a node has; the number grows when today's compose files lack what older steps need of them.
  ///
  /// With steps of the second, Docker itself has the log driver of all services and the range of their network.
  package static let steps = 2
  /// The key in a node's record.
  package static let stepsKey = "boot_steps"

  /// A node's new compose file with what its boot steps need of it, so that a restart brings it.
  /// - Parameters:
  ///   - new: the file as new instances need it; they do as well with more.
  ///   - old: the one that the node has.
  ///   - given: what its record says.
  /// - Returns: the file that fits both.
  package static func fitting(_ new: Node, to old: Node, given: Mapping) -> Node {
    // Once a file has the log driver it keeps it, so that the next render changes nothing.
    let logging = old.mapping?["services"]?.mapping?["broker"]?.mapping?["logging"]?.mapping?["driver"]?.scalar?.text
    guard given[stepsKey]?.scalar?.text == "1" || logging == "local", var file = new.mapping,
      var services = file["services"]?.mapping
    else {
      return new
    }
    for index in services.entries.indices {
      guard var service = services.entries[index].value.mapping, service["logging"] == nil else { continue }
      service["logging"] = (["driver": "local"] as Node).inFlow
      services.entries[index].value = services.entries[index].value.holding(.mapping(service))
    }
    file["services"] = file["services"]?.holding(.mapping(services))
    if file["networks"] == nil { file["networks"] = old.mapping?["networks"] }
    return new.holding(.mapping(file))
  }

  private static let ownVariables = [
    ("KAFKA_CLUSTERS_0_READONLY", "true"), ("SCHEMA_REGISTRY_INTER_INSTANCE_PROTOCOL", "https"),
  ]
  private static let keyStoreOfRegistry = "SCHEMA_REGISTRY_SSL_KEYSTORE_LOCATION"

  /// A compose file without what no profile says, and what the released programs wrote in another way.
  static func withoutOwn(_ file: Node, since earlier: Node? = nil) -> Mapping {
    guard var file = file.mapping, var services = file["services"]?.mapping else { return Mapping() }
    let before = earlier?.mapping?["services"]?.mapping
    for index in services.entries.indices {
      guard var service = services.entries[index].value.mapping else { continue }
      if let known = Service.named(services.entries[index].key), !known.isOwn { service["command"] = nil }
      if service["logging"]?.mapping?["driver"]?.scalar?.text == "local" { service["logging"] = nil }
      service["hostname"] = nil
      // Its group follows from the image. A container whose user the image chose keeps that.
      if let user = service["user"]?.scalar?.text { service["user"] = .string(String(user.before(":"))) }
      if let before = before?[services.entries[index].key]?.mapping, before["user"] == nil { service["user"] = nil }
      // Version 0.2 let containers of secured clusters do more.
      if service["security_opt"]?.isSame(as: ["no-new-privileges:true"]) == true { service["security_opt"] = nil }
      if service["cap_drop"]?.isSame(as: ["ALL"]) == true { service["cap_drop"] = nil }
      if let ports = service["ports"]?.sequence, services.entries[index].key == Service.oncePublishedHere.name {
        service["ports"] = Node(.sequence(ports.map { .string($0.scalar?.text.putting("", for: "127.0.0.1:") ?? "") }))
      }
      // It tells how a container is, and changes nothing of it.
      service["healthcheck"] = nil
      // Earlier versions gave a broker a minute less to stop.
      if service["stop_grace_period"]?.scalar?.text == "5m" { service["stop_grace_period"] = "6m" }
      // It tells Compose in which order to start and stop.
      service["depends_on"] = nil
      if let hosts = service["extra_hosts"]?.sequence?.filter({ $0.scalar?.text.ends(with: ":host-gateway") != true }) {
        service["extra_hosts"] = hosts.isEmpty ? nil : Node(.sequence(hosts))
      }
      if var environment = service["environment"]?.mapping {
        // How many brokers a service waits for when it starts, and which it asks first.
        environment.entries.removeAll {
          $0.key.ends(with: "_CUB_KAFKA_MIN_BROKERS") || $0.key.ends(with: "BOOTSTRAP_SERVERS")
            || $0.key.ends(with: "BOOTSTRAPSERVERS")
        }
        // What the image has and the process must not.
        environment.entries.removeAll { $0.value.scalar?.type == .null }
        // Version 0.2 wrote down what Kafka takes by itself, and its nodes run as well without Java's option.
        environment.entries.removeAll { entry in
          BrokerProperty.copiesByDefault.contains { $0.key == entry.key && "\($0.value)" == entry.value.scalar?.text }
        }
        // Version 0.2 let users stay for ever, which is no reason for a restart.
        let session = BrokerProperty.session
        if environment[session.name]?.scalar?.text == session.standard { environment[session.name] = nil }
        // It also let Kafka UI write, and had one key for all that Schema Registry does.
        for (name, value) in ownVariables where environment[name]?.scalar?.text == value { environment[name] = nil }
        if let place = environment[keyStoreOfRegistry]?.scalar?.text {
          environment[keyStoreOfRegistry] = .string(place.putting("/node.p12", for: "/https.p12"))
        }
        if let heap = environment["KAFKA_HEAP_OPTS"]?.scalar?.text {
          environment["KAFKA_HEAP_OPTS"] = .string(heap.putting("", for: " \(KRaft.endWithoutMemory)"))
        }
        service["environment"] = Node(.mapping(environment))
      }
      services.entries[index].value = Node(.mapping(service))
    }
    file["services"] = Node(.mapping(services))
    return file
  }
}
