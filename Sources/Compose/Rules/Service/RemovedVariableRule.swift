import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Reports each variable that was removed because it refers to a service that doesn't run on this node.
struct RemovedVariableRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout Diagnostics) {
    let (variables, entry) = (context.removedVariables, context.written)
    for variable in variables where variable.keyMark ?? variable.value.mark != nil {
      diagnostics.warning(
        .droppedVariable,
        "`\(variable.key)` is removed from service `\(entry.key)` "
          + "because the variable refers to a service that doesn't run on this node",
        at: variable.keyMark ?? variable.value.mark,
        help: "add the missing service to `services` in the profile, or change the variable"
      )
    }
  }
}
