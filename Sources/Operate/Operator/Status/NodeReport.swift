import Platform
import Text

/// What the node function `report_status` has printed.
struct NodeReport: Sendable {
  /// Such as `up, sees 1 2 3, volume 5%` or `not up, volume 9%, still booting, at the step packages`.
  let summary: String
  /// The node's own problems, one line each.
  private(set) var problems: [String] = []
  /// The problems with partitions and the quorum, which only one node is asked for.
  private(set) var clusterProblems: [String] = []
  /// The markers of the fixes that the node's code lacks.
  private(set) var missingFixes: [String] = []
  private(set) var notes: [String] = []

  init(_ text: String) {
    summary = text.lines.first ?? ""
    for line in text.lines.dropFirst() {
      if let problem: Substring = line.removingPrefix("cluster: ") {
        clusterProblems.append(String(problem))
      } else if let marker: Substring = line.removingPrefix("lacks: ") {
        missingFixes.append(String(marker))
      } else if let note: Substring = line.removingPrefix("note: ") {
        notes.append(String(note))
      } else {
        problems.append(line)
      }
    }
  }

  var isUp: Bool { summary.bytewise.hasPrefix("up,") }
  var isDown: Bool { summary.bytewise.hasPrefix("not up, ") }
  var isBooting: Bool { summary.bytewise.contains(", still booting") }
  var hasStaleCertificates: Bool { summary.bytewise.contains("not renewed, ") }

  /// The brokers that this one sees.
  var registeredBrokers: [Int] {
    (summary.removingPrefix("up, sees ") ?? "").prefix(before: ",").bytewise.split(separator: " ").compactMap {
      Int($0)
    }
  }

  /// How much of the data volume is used, in percent.
  var usage: Int? {
    summary.bytewise.split(separator: "volume ").dropFirst().first.flatMap { Int($0.prefix(before: "%")) }
  }

  var isDataVolumeNearlyFull: Bool { usage ?? 0 >= 90 }
  /// Whether Kafka has no space left to run.
  var isStoppedByFullVolume: Bool { usage == 100 || isDown && isDataVolumeNearlyFull }

  var isRootVolumeNearlyFull: Bool {
    // Nodes from earlier versions of this program report "/ or /data is full" for either volume.
    let subject: String = isDataVolumeNearlyFull ? "/" : "/( or .*)?"
    return problems.contains(where: Pattern("^\(subject) is (full|[0-9]+% used)").matches)
  }

  var blocksClients: Bool { problems.contains { $0.bytewise.hasPrefix("the firewall blocks clients") } }

  /// The service whose log explains a problem, as `logs` names it.
  var failedService: String? {
    if problems.contains(where: Pattern("^step .* failed").matches) { return "boot" }
    return problems.first(where: Pattern("^container [^ ]* is not up: ").matches)?.removingPrefix("container ").map {
      String($0.prefix(before: " "))
    }
  }
}

/// The outcome of asking a node for its report.
enum NodeAnswer: Sendable {
  case report(NodeReport)
  /// The value is the last line of the error.
  case failure(String)

  init(_ result: ProcessResult) {
    self = result.isSuccess ? .report(NodeReport(result.outputText)) : .failure(result.errorText.lastLine)
  }

  var report: NodeReport? {
    if case .report(let report) = self { report } else { nil }
  }
}
