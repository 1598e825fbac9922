import Text

/// An entry of `network.clients`.
package enum ClientSource: Sendable {
  case vpc, block, securityGroup, prefixList

  package init(_ text: String) {
    self =
      switch text.prefix(before: "-") {
      case "vpc": .vpc
      case "sg": .securityGroup
      case "pl": .prefixList
      default: .block
      }
  }
}
