package import Catalog
import Services
package import YAML

extension ReleaseLine {
  /// Describes a release line, such as 7.9, for the `catalog` command.
  ///
  /// The text lists the services of the line's newest release, and the known faults of each release.
  package var text: String {
    let releases = Release.all.filter { $0.line.major == major && $0.line.minor == minor }
    guard let newest = releases.first else { return "" }
    let rows = newest.services.map { facts in
      let name = facts.service.name
      return "  \(name)\(String(repeating: " ", count: 17 - name.count))\(facts.image), \(facts.license)\n"
    }
    return """
      \(versions): \(newest.summary)
        checkout         \(newest.checkout.repository), \(newest.checkout.ref), directory \(newest.checkout.directory)
        commit           \(newest.commit ?? "")
        architectures    \(newest.architectures.map(\.rawValue).joined(separator: ", "))
        data owner       \(newest.owner.uid):\(newest.owner.gid)
      \(rows.joined())\(issues(of: releases).joined())
      """
  }

  /// Formats each known fault as one line, which includes the affected releases.
  private func issues(of releases: [Release]) -> [String] {
    var versions: [String: (versions: [String], remedy: String)] = [:]
    for release in releases.reversed() {
      for fault in release.knownIssues {
        versions[fault.description, default: ([], fault.workaround)].versions.append(release.version)
      }
    }
    return versions.sorted { ($0.value.versions[0], $0.key) < ($1.value.versions[0], $1.key) }.map { fault in
      let versions = fault.value.versions
      let range = versions.count > 1 ? "\(versions[0]) to \(versions[versions.count - 1])" : versions[0]
      return "  fault            \(range): \(fault.key); \(fault.value.remedy)\n"
    }
  }
}

extension Release {
  /// The component versions and the end of support, on one line.
  fileprivate var summary: String {
    let parts = ["Kafka \(kafkaVersion)", zooKeeperVersion.map { "ZooKeeper \($0)" }, "Java \(line.java)"]
    let modes = modes.map { $0 == .kraft ? "KRaft" : "ZooKeeper" }.joined(separator: " or ")
    let support = line.isSupported ? "supported until \(endOfSupport)" : "support ended \(endOfSupport)"
    return "\(parts.compactMap(\.self).joined(separator: ", ")); \(modes) mode; \(support)"
  }

  /// The release's details as JSON.
  package var json: YAMLNode {
    let services = services.map { facts -> YAMLNode in
      [
        "name": .string(facts.service.name),
        "image": .string(facts.image),
        "licence": .string(facts.license),
        "port": facts.port.map(YAMLNode.integer) ?? .null,
        "architectures": YAMLNode(.sequence(facts.architectures.map { .string($0.rawValue) })),
      ]
    }
    let issues = knownIssues.map { fault -> YAMLNode in
      ["description": .string(fault.description), "remedy": .string(fault.workaround)]
    }
    return [
      "release": .string(version),
      "kafka": .string(kafkaVersion),
      "zookeeper": zooKeeperVersion.map(YAMLNode.string) ?? .null,
      "java": .string(line.java),
      "modes": YAMLNode(.sequence(modes.map { .string($0.rawValue) })),
      "end_of_support": .string(endOfSupport),
      "supported": .boolean(line.isSupported),
      "checkout": [
        "repository": .string(checkout.repository), "ref": .string(checkout.ref),
        "directory": .string(checkout.directory), "commit": commit.map(YAMLNode.string) ?? .null,
      ],
      "architectures": YAMLNode(.sequence(architectures.map { .string($0.rawValue) })),
      "owner": .string("\(owner.uid):\(owner.gid)"),
      "services": YAMLNode(.sequence(services)),
      "faults": YAMLNode(.sequence(issues)),
    ]
  }
}
