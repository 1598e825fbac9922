extension AWSClient {
  /// The id of the account that the credentials belong to.
  package func account() throws -> String {
    struct Reply: Decodable {
      let account: String
    }
    let reply: Reply = try call(["sts", "get-caller-identity"])
    return reply.account
  }
}
