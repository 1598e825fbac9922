import Catalog
import Findings
import Profile
import Services
import Text

/// Checks that every listener uses TLS.
///
/// Without TLS, clients are anonymous or their passwords can be intercepted.
struct SecuredListenerRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout Diagnostics) {
    guard let asked = context.profile.security else { return }
    for listener in context.profile.listeners where listener.securityProtocol.value.hasUsers {
      if asked.mechanism.value != .certificates { break }
      diagnostics.error(
        .listenerProtocol,
        "listener `\(listener.name.value)` uses \(listener.securityProtocol.value.rawValue), but users log in with certificates instead "
          + "of passwords",
        at: listener.securityProtocol.mark ?? asked.mechanism.mark,
        help: "remove either `protocol` or `mechanism`"
      )
    }
    for listener in context.profile.listeners where !listener.securityProtocol.value.hasKeys {
      if asked.plaintext != nil && listener.securityProtocol.value == .plaintext { continue }
      diagnostics.error(
        .unsecuredListener,
        "listener `\(listener.name.value)` uses \(listener.securityProtocol.value.rawValue), but a secured cluster requires TLS",
        at: listener.securityProtocol.mark,
        help:
          "remove `protocol` to use SASL_SSL (passwords), or set it to SSL (client certificates)"
      )
    }
  }
}
