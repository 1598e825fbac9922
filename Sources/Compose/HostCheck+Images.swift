import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Finds Java agents and command-line tools that a service needs but Confluent's images don't contain.
extension HostCheck {
  mutating func checkImage(of written: Mapping.Entry, _ service: Mapping) {
    guard service["image"]?.isConfluentImage == true else { return }
    checkAgents(of: written.key, ComposeFile.variables(of: written.value.mapping ?? Mapping()), service)
    checkTools(of: written.key, service)
  }

  /// Checks the Java agents in the variables that the profile sets for a service.
  mutating func checkAgents(of placed: PlacedService, as service: Mapping) {
    guard !placed.environment.isEmpty, service["image"]?.isConfluentImage == true else { return }
    let variables = placed.environment.map { ($0.name.value, Node.string($0.value.value).marked($0.value.mark)) }
    checkAgents(of: placed.facts.service.name, Mapping(variables), service)
  }

  /// Reports Java agents that the image doesn't contain.
  ///
  /// The JVM exits at startup if an agent's file is missing.
  private mutating func checkAgents(of service: String, _ variables: Mapping, _ settings: Mapping) {
    // Look for the agent only in the user's own mounts. Those have a source location; the mounts that this program adds don't.
    let places = (settings["volumes"]?.sequence ?? []).filter { $0.mark != nil }.compactMap(\.containerPath)
    for variable in variables.entries {
      for option in variable.value.scalar?.text.split(at: " ") ?? [] {
        guard let path = (option.rest(after: "-javaagent:") ?? option.rest(after: "-agentpath:"))?.before("="),
          !(places + ["/usr/share/java"]).contains(where: { "\(path)/".begins(with: "\($0)/") })
        else { continue }
        diagnostics.warning(
          .notInImage,
          "`\(variable.key)` of service `\(service)` loads the agent \(quoted(String(path))), "
            + "but that path is not mounted, so Java will not start",
          at: variable.value.mark ?? variable.keyMark,
          help: places.isEmpty
            ? "mount the file from the node, or remove the option"
            : "correct the path: the service has volumes at \(listed(places.map { "`\($0)`" }))"
        )
      }
    }
  }

  /// Programs that were removed from Confluent's images.
  ///
  /// Each entry has the first Confluent Platform release without the program, and advice on what to use instead.
  /// Source: the Dockerfiles in github.com/confluentinc/common-docker.
  private static let tools: [(names: [String], last: Version, help: String)] = [
    (["nc", "ncat"], Version(8, 1, 0), "test the port with `bash -c '</dev/tcp/HOST/PORT'` instead"),
    (
      ["cub", "dub"], Version(8, 1, 0),
      "wait for Kafka with `until kafka-topics --bootstrap-server broker:PORT --list; do sleep 1; done` instead"
    ),
    (["wget", "python", "python3"], Version(8, 1, 0), "use `curl`, or an image that includes the tool"),
    (["curl", "awk"], Version(8, 3, 0), "use `bash` with `/dev/tcp`, or an image that includes the tool"),
  ]

  private mutating func checkTools(of service: String, _ settings: Mapping) {
    // Skip values that this program generated, which have no source location.
    let texts = ["entrypoint", "command", "post_start", "pre_stop", "healthcheck"].compactMap { settings[$0] }
    for text in texts.flatMap(\.leaves) where text.mark != nil {
      let words =
        text.scalar?.text.utf8.split { !HostReferences.isHostNameByte($0) }.map { String(Substring($0)) } ?? []
      for (names, first, help) in Self.tools where first <= cluster.release.number {
        guard let name = names.first(where: words.contains) else { continue }
        diagnostics.warning(
          .notInImage,
          "service `\(service)` runs `\(name)`, which was removed from Confluent's images in \(first.text)",
          at: text.mark,
          help: help
        )
      }
    }
  }
}

extension Node {
  /// Whether this `image` value names one of Confluent's own images, whose contents this program knows.
  var isConfluentImage: Bool { scalar.map { ImageReference($0.text).path.begins(with: "confluentinc/") } ?? false }
}
