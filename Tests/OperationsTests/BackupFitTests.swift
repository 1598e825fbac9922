import TestSupport
import Testing

/// Which backups `restore` accepts, judged by the functions of `cluster.sh` from a given list of snapshots.
@Suite(.waiting) struct BackupFitTests {
  private static let zooKeeper = "release:7.9/metadata:zookeeper/security:off/quorum:1+2+3"
  private static let controllers = "release:7.9/metadata:migration-controllers/security:off/quorum:1+2+3"

  /// Runs `commands` after `daily DAY REQUIRES` and `stage DAY LABEL REQUIRES` have added backups of December 2020.
  private func run(_ commands: String) throws -> String {
    let scratch = try rendered(profile("fit", release: "7.9.8", "services: [zookeeper, broker]\nbackup: {days: 7}"))
    let outcome = try scratch.shell(
      """
      sed '/^verbose=/,$d' output/fit/cluster.sh > functions.sh
      . ./functions.sh
      self=SELF DATA_VOLUMES='' RESTORE_VOLUMES='' SNAPSHOTS=''
      load_volumes() { :; }
      load_snapshots() { :; }
      add() { for broker in 1 2 3; do SNAPSHOTS+="$broker snap-$1-$broker 2020-12-$1T03:00:0$broker 9 vol-$broker completed $2"$'\\n'; done; }
      fits() { load_backups && list_backups fits | xargs; }
      daily() { add $1 "fit None None $2 None"; }
      stage() { add $1 "None None 2020-12-$1T03:00:00 $3 $2"; }
      \(commands)
      """
    )
    return outcome.output + outcome.errors
  }

  @Test func `a backup fits only the files of its own side of a stage`() throws {
    let history = """
      daily 01 None
      daily 02 \(Self.zooKeeper)
      stage 03 before/add-controllers \(Self.zooKeeper)
      daily 04 \(Self.controllers)
      stage 05 after/add-controllers \(Self.controllers)
      daily 06 \(Self.controllers)
      fits
      REQUIRES=\(Self.controllers)
      fits
      STAGE_NAME=add-controllers
      fits
      """
    #expect(try run(history) == "yes yes yes no no no\nno no no no yes yes\nno no no yes yes yes\n")
  }

  @Test func `a backup without a record is refused only if a later stage led to these files`() throws {
    let history = """
      daily 01 None
      fits
      stage 03 before/add-controllers None
      stage 05 after/add-controllers \(Self.controllers)
      fits
      REQUIRES=\(Self.controllers)
      fits
      choose_backup 2020-12-02
      """
    let lines = try run(history).split(separator: "\n")
    #expect(lines.prefix(3) == ["unknown", "unknown unknown no", "no no yes"])
    #expect(lines.contains("The backup of 2020-12-01T03:00 was taken before the stage add-controllers."))
    #expect(lines.last?.hasSuffix("nothing was changed. The newest backup that fits is 2020-12-05T03:00:00.") == true)
  }

  @Test func `the snapshots of two volumes for one broker stop a restore`() throws {
    let history = """
      daily 01 None
      SNAPSHOTS+="2 snap-copy 2020-12-01T03:20:00 9 vol-copy completed fit None None None None"
      choose_backup 2020-12-01
      """
    let said = try run(history)
    #expect(said.contains("more than one volume for broker 2") && said.contains("snap-copy of vol-copy"), "\(said)")
  }
}
