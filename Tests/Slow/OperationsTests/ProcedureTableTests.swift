import Foundation
import TestSupport
import Testing

/// Runs each procedure of `ProcedureTable` on each cluster that we recommend, with the commands of its section.
@Suite(.waiting) struct ProcedureTableTests {
  struct Cell: CustomTestStringConvertible {
    let row: ProcedureTable.Row
    let cluster: ProcedureTable.Cluster

    var testDescription: String { "\(cluster): \(row.title)\(row.variant.map { " (\($0))" } ?? "")" }
    var deletesOrRestores: Bool { (row.title + row.script).contains(#/Delete|Restore|cluster.sh (delete|restore)/#) }
  }

  /// `CELLS` is a regular expression that selects cells by their description.
  ///
  /// Otherwise `SAMPLE` selects every fifth cell, and all that delete or restore a cluster.
  private static let cells: [Cell] = {
    let environment = ProcessInfo.processInfo.environment
    let all = ProcedureTable.rows.flatMap { row in ProcedureTable.Cluster.allCases.map { Cell(row: row, cluster: $0) } }
    if let pattern = environment["CELLS"].flatMap({ try? Regex($0) }) {
      return all.filter { $0.testDescription.contains(pattern) }
    }
    guard let sample = environment["SAMPLE"].flatMap({ Int($0) }) else { return all }
    return all.enumerated().filter { $0.offset % 5 == sample % 5 || $0.element.deletesOrRestores }.map(\.element)
  }()

  /// The text under each heading of a page.
  private func sections(of page: String) throws -> [(title: String, text: Substring)] {
    let text = try String(contentsOf: Scratch.checkout.appending(path: page), encoding: .utf8)
    return text.matches(of: #/(?m)^#+ (.*)\n((?:[^#\n].*\n|\n)*)/#).map { (String($0.1), $0.2) }
  }

  @Test(arguments: ProcedureTable.pages) func `the table has every section of the page`(page: String) throws {
    let listed = ProcedureTable.rows.filter { $0.page == page }.map(\.title)
    let others = ProcedureTable.explanations.union(ProcedureTable.testedElsewhere).union(ProcedureTable.untested)
    #expect(try Set(listed) == Set(sections(of: page).map(\.title)).subtracting(others))
  }

  @Test(.enabled(if: hasAWS, missingAWS), arguments: cells)
  func `a procedure works on the cluster, or its section says for which it is`(cell: Cell) throws {
    let (row, cluster) = (cell.row, cell.cluster)
    if let limit = row.limit, !limit.clusters.contains(cluster) {
      #expect(try sections(of: row.page).first { $0.title == row.title }?.text.contains(limit.statement) == true)
      return
    }
    let scratch = try Scratch()
    try scratch.write("MOUNT=$LAB/node BOOTSTRAP=localhost:29092\n", to: "lab/node/node.env")
    try scratch.write("1\n2\n3\n", to: "lab/brokers")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      export LAB=$PWD/lab CLUSTER=\(cluster.name) PATH=\(LocalAWS.commands):$PATH PATIENCE=0 CALM=0 AWS_MAX_ATTEMPTS=1
      export AWS_REGION=\(cluster.region) AWS_DEFAULT_REGION=\(cluster.region)
      trap '[ $? = 0 ] || tail -n 15 lab/said >&2' EXIT
      . '\(Scratch.checkout.path)/Tests/Slow/OperationsTests/procedures.sh'
      \(ClusterScriptTests.launchOnce(as: cluster.rawValue, "{ publish_image first; launch_\(cluster); } > /dev/null"))
      PAGE=\(row.page) TITLE='\(row.title)'
      touch lab/said
      brokers > before
      {
      \(row.script)
      } > /dev/null
      require_all_blocks
      print_changes
      """,
      in: scratch
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(outcome.output == "\(row.changes)\n")
  }
}
