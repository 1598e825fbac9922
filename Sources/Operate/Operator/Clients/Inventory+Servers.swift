import AWS
import Operations

extension Inventory {
  /// The bootstrap address that the running instances advertise on `listener`.
  func servers(of listener: ClusterDescription.Clients.InstanceListener) throws(Failure) -> String {
    let host: KeyPath<Instance, String?> =
      switch listener.host {
      case .publicAddress: \.publicAddress
      case .publicName: \.publicName
      case .privateAddress: \.privateAddress
      case .privateName: \.privateName
      }
    let hosts: [String] = running.compactMap { $0.instance[keyPath: host] }.filter { !$0.isEmpty }
    if hosts.isEmpty {
      throw Failure(
        "no instance has a \(listener.host.fieldName), which the listener on port \(listener.port) advertises. Use public subnets."
      )
    }
    return hosts.map { "\($0):\(listener.port)" }.joined(separator: ",")
  }
}
