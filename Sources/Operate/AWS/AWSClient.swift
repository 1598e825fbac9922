package import Platform
import Text
import YAML

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// Calls AWS through the AWS CLI, which owns the credentials, retries, pagination and endpoints.
///
/// Each service extends this type with its typed calls. A call that fails throws, so an empty list always means that AWS has nothing.
package struct AWSClient: Sendable {
  private let runner: any ProcessRunner
  private var environment: [String: String]
  private var isCleanUp: Bool = false

  /// - Parameters:
  ///   - runner: starts the CLI.
  ///   - environment: the variables of `CLISettings`.
  package init(runner: any ProcessRunner, environment: [String: String]) {
    self.runner = runner
    self.environment = environment

  }

  package func `in`(region: String) -> AWSClient { setting(["AWS_REGION": region, "AWS_DEFAULT_REGION": region]) }

  /// A client for a call that isn't worth the usual retries.
  package func attempting(times: Int) -> AWSClient { setting(["AWS_MAX_ATTEMPTS": String(times)]) }

  /// A client whose calls run even after an interruption.
  package var cleaningUp: AWSClient {
    var client: AWSClient = self
    client.isCleanUp = true
    return client
  }

  private func setting(_ variables: [String: String]) -> AWSClient {
    var client: AWSClient = self
    client.environment.merge(variables) { $1 }
    return client
  }

  /// The region in the CLI's own configuration, if any.
  package func configuredRegion() throws -> String? {
    let result: ProcessResult = try runner.run(request(["configure", "get", "region"]))
    return result.isSuccess ? result.outputText.bytewise.split(separator: "\n").first.map(String.init) : nil
  }

  /// Calls an operation, and decodes its whole reply.
  ///
  /// - Throws: `AWSError`, also for a listing that the CLI has left unfinished, unless `--no-paginate` asks for one page.
  func call<Reply: Decodable>(_ arguments: [String]) throws -> Reply {
    let output: Data = Data(try run(request(arguments + ["--output", "json"])).output)
    let operation: String = "aws \(arguments.prefix(2).joined(separator: " "))"
    do {
      let page: Page<Reply> = try JSONDecoder.forAWS.decode(Page<Reply>.self, from: output)
      if page.nextToken == nil || arguments.contains(where: ["--no-paginate"].contains) { return page.reply }
    } catch is DecodingError {
      throw AWSError(message: "\(operation) returned an unexpected reply.")
    }
    throw AWSError(message: "\(operation) returned only a part of its list.")
  }

  /// Calls an operation, and returns its reply as the CLI prints it.
  func text(of arguments: [String]) throws -> String { try run(request(arguments + ["--output", "json"])).outputText }

  /// Calls an operation, and returns a part of its reply whose structure isn't fixed.
  func document(_ key: String, from arguments: [String]) throws -> YAMLNode {
    guard let document: YAMLNode = YAMLNode(parsing: try text(of: arguments))?[key] else {
      throw AWSError(message: "aws \(arguments.prefix(2).joined(separator: " ")) returned an unexpected reply.")
    }
    return document
  }

  /// Calls an operation whose reply doesn't matter.
  func perform(_ arguments: [String], input: String = "") throws { try run(request(arguments, input: input)) }

  /// The request for a command of the CLI.
  func request(_ arguments: [String], input: String = "") -> ProcessRequest {
    var request: ProcessRequest = ProcessRequest("aws", arguments, input: Array(input.utf8))
    (request.environment, request.isCleanUp) = (environment, isCleanUp)
    return request
  }

  @discardableResult
  func run(_ request: ProcessRequest) throws -> ProcessResult {
    let result: ProcessResult = try runner.run(request)
    if result.isSuccess { return result }
    try ExpiredCredentials.check(result.errorText)
    throw AWSError(message: result.errorText, status: result.status ?? 1)
  }

  private struct Page<Reply: Decodable>: Decodable {
    private struct Token: Decodable {
      let nextToken: String?
    }

    let reply: Reply
    let nextToken: String?

    init(from decoder: any Decoder) throws {
      reply = try Reply(from: decoder)
      nextToken = try Token(from: decoder).nextToken.flatMap { $0.isEmpty ? nil : $0 }
    }
  }
}

extension JSONDecoder {
  private struct Key: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }

    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
  }

  /// Reads a key such as `InstanceId` into the property `instanceID`.
  static var forAWS: JSONDecoder {
    let decoder: JSONDecoder = JSONDecoder()
    decoder.keyDecodingStrategy = .custom { path in
      let key: String = path.last?.stringValue ?? ""
      let name: String = key.bytewise.hasSuffix("Id") ? key.dropLast(2) + "ID" : key
      let start: String = ["DNS", "ID", "TTL", "VPC"].first(where: name.bytewise.hasPrefix) ?? String(name.prefix(1))
      return Key(stringValue: start.lowercased() + name.dropFirst(start.count))
    }
    return decoder
  }
}
