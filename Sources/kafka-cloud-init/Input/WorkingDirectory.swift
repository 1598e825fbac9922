import Arguments
import Platform
import Text

/// The path from within `profiles/` to its parent, with a final slash, if that has `output/`; otherwise empty.
///
/// With an output directory of its own there, a command would not see the running clusters.
func pathToProject(for invocation: Invocation) -> String {
  guard !invocation.has(.output), invocation.operands.allSatisfy({ !$0.bytewise.elementsEqual("-") }),
    kind(at: "output") == nil, kind(at: "profiles") == nil,
    let names = canonicalPath(of: ".")?.bytewise.split(separator: "/"),
    let index = names.lastIndex(where: { $0.bytewise.elementsEqual("profiles") })
  else { return "" }
  let parent = String(repeating: "../", count: names.count - index)
  return kind(at: "\(parent)output") == nil ? "" : parent
}
