import Catalog
import Findings
import Services
import State
import Text

extension NodeFacts {
  /// The security protocol of each of the broker's listeners, by listener name.
  var protocols: [String: String] {
    let items = variable("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP")?.text.split(at: ",") ?? []
    let pairs = items.map { $0.split(at: ":") }.filter { $0.count == 2 }
    return Dictionary(pairs.map { (String($0[0]), String($0[1])) }) { first, _ in first }
  }

  struct Listener {
    let name: String
    /// The security protocol.
    let text: String
    let port: String
    /// Where the security protocol is set.
    let mark: SourceMark?
  }

  /// The broker's listeners, by name.
  var listeners: [String: Listener] {
    let mark = variable("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP")?.mark
    let addresses = variable("KAFKA_ADVERTISED_LISTENERS")?.text.split(at: ",") ?? []
    return Dictionary(
      uniqueKeysWithValues: protocols.map { name, text in
        let address = addresses.first { $0.begins(with: "\(name)://") }
        return (
          name, Listener(name: name, text: text, port: address?.split(at: ":").last.map(String.init) ?? "", mark: mark)
        )
      }
    )
  }

  /// How many of the three stages from plaintext to fully secured this node has completed (0 to 3).
  var securingProgress: Int {
    if !isSecured { return 0 }
    if variable("KAFKA_SUPER_USERS")?.text.includes("ANONYMOUS") != true { return 3 }
    return interBrokerListener?.text == SecurityProtocol.plaintext.rawValue ? 1 : 2
  }

  var interBrokerListener: Listener? {
    // If the variable is not set, Kafka uses the listener named PLAINTEXT.
    listeners[variable("KAFKA_INTER_BROKER_LISTENER_NAME")?.text ?? "PLAINTEXT"]
  }
}
