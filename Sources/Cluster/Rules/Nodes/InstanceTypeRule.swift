import Catalog
import Findings
import Profile
import Services
import Text

/// Checks each instance type's architecture and memory.
struct InstanceTypeRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout Diagnostics) {
    for pattern in context.patterns { checkInstanceType(pattern, in: context, into: &diagnostics) }
  }

  private func checkInstanceType(
    _ pattern: Resolver.NodePattern,
    in context: Resolution,
    into diagnostics: inout Diagnostics
  ) {
    let type = InstanceType.named(pattern.instanceType.value)
    let architecture = InstanceType.architecture(of: pattern.instanceType.value)
    if !context.release.architectures.contains(architecture) {
      diagnostics.error(
        .noImageForArchitecture,
        "`\(pattern.instanceType.value)` is an \(architecture.rawValue) instance type, but release \(context.release.version) has "
          + "images only for \(listed(context.release.architectures.map(\.rawValue)))",
        at: pattern.instanceType.mark,
        help: "use an instance type with a supported architecture, such as m5.large"
      )
    }
    if type == nil && context.profile.instance.memory == nil {
      // For the example in the help text, assume the usual memory of this instance size.
      let memory = Int(8192 * (InstanceType.multiple(of: pattern.instanceType.value) ?? 1))
      let example = memory < 1024 ? "\(memory)m" : "\(memory / 1024)g"
      diagnostics.error(
        .unknownInstanceType,
        "cannot determine the memory of unknown instance type `\(pattern.instanceType.value)`",
        at: pattern.instanceType.mark,
        help: diagnostics.nearest(
          to: pattern.instanceType.value,
          in: InstanceType.sizes(of: String(pattern.instanceType.value.before("."))).map(\.name),
          at: pattern.instanceType.mark
        ).map { "did you mean `\($0)`? If not, set its memory, such as `instance: {memory: \(example)}`" }
          ?? "set its memory, such as `instance: {memory: \(example)}`"
      )
    }
    if let type, let asked = pattern.memory ?? context.profile.instance.memory?.value, asked > type.memory {
      diagnostics.error(
        .badMemory,
        "`memory` is \(asked) MiB, but `\(pattern.instanceType.value)` has only \(type.memory) MiB",
        at: context.profile.instance.memory?.mark ?? pattern.instanceType.mark,
        help: "remove `memory`: it is needed only for unknown instance types"
      )
    }
  }
}
