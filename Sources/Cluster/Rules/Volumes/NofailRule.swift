import Catalog
import Findings
import Profile
import Services
import Text

/// Requires the mount option `nofail`.
struct NofailRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout Diagnostics) {
    let options = context.profile.data.options
    if !options.value.split(at: ",").contains(where: { $0 == "nofail" }) {
      diagnostics.error(
        .noNofail,
        "`data.options` lacks `nofail`: if the volume is missing, the instance stops booting before SSH starts",
        at: options.mark,
        help: "set `data.options` to `\(options.value),nofail`"
      )
    }
  }
}
