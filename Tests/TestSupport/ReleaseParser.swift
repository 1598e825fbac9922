package import Foundation
package import Synchronization

/// The configuration parsers of real Kafka and ZooKeeper releases, from the jars of Tests/Harnesses/KafkaRuntime.
///
/// One process serves all tests, because Java takes longer to start than to answer.
package enum ReleaseParser {
  /// The directory in which `make kafka-runtime` installed the jars, or nil if they, Java or Python are missing.
  package static let runtime: URL? = {
    let configured = ProcessInfo.processInfo.environment["KAFKA_RUNTIME_DIR"] ?? ""
    let directory = URL(
      filePath: configured.isEmpty ? ".build/kafka-runtime" : configured,
      relativeTo: Scratch.checkout
    )
    let isCurrent = FileManager.default.contentsEqual(
      atPath: directory.appending(path: "installed.txt").path,
      andPath: Scratch.checkout.appending(path: "Tests/Harnesses/KafkaRuntime/jars.txt").path
    )
    return isCurrent && isInstalled("java") && isInstalled("python3") ? directory : nil
  }()

  /// The shared process, which exits with the tests.
  package static let shared = Mutex(Conversation())

  /// Exchanges one line of JSON for one line of text.
  package struct Conversation: ~Copyable {
    private var pipes: (questions: FileHandle, answers: FileHandle)?

    /// Returns `accepted` and the unknown property names, or `refused` and the reason.
    ///
    /// `environment` overrides the image's variables; nil unsets one.
    package mutating func answer(to environment: [String: String?], of component: String, release: String) throws
      -> String
    {
      let (questions, answers) = try pipes ?? start()
      let question = Question(release: release, component: component, environment: environment)
      try questions.write(contentsOf: JSONEncoder().encode(question) + Data("\n".utf8))
      var line = Data()
      while let byte = try answers.read(upToCount: 1), !byte.isEmpty, byte != Data("\n".utf8) { line += byte }
      return String(decoding: line, as: UTF8.self)
    }

    private mutating func start() throws -> (questions: FileHandle, answers: FileHandle) {
      let (questions, answers) = (Pipe(), Pipe())
      let process = Process()
      let program = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "release_parser.py").path
      process.executableURL = URL(filePath: "/usr/bin/python3")
      process.arguments = [program]
      process.standardInput = questions
      process.standardOutput = answers
      try process.run()
      let started = (questions.fileHandleForWriting, answers.fileHandleForReading)
      pipes = started
      return started
    }

    private struct Question: Encodable {
      let release: String
      let component: String
      let environment: [String: String?]
    }
  }
}

extension Mutex<ReleaseParser.Conversation> {
  package func answer(to environment: [String: String?], of component: String, release: String = "5.3.1") throws
    -> String
  {
    try withLock { try $0.answer(to: environment, of: component, release: release) }
  }

  /// The rows of the table of broker properties, as KafkaConfig defines them in each Kafka version.
  package func brokerProperties() throws -> [String] {
    try answer(to: [:], of: "definitions").split(separator: "\t").map(String.init)
  }

  /// The rows of the table of topic settings.
  package func topicSettings() throws -> [String] {
    try answer(to: [:], of: "topic-definitions").split(separator: "\t").map(String.init)
  }
}
