import Operator
import Platform

/// Runs `operate SCRIPT ARGUMENTS`, which is all that `cluster.sh` does; nil for any other command line.
///
/// The arguments and the exit status are those of `cluster.sh`, so the argument parser doesn't know this command.
func operate(_ arguments: ArraySlice<String>) -> Int32? {
  guard arguments.first == "operate", let script: String = arguments.dropFirst().first else { return nil }
  Interruption.catchSignals()
  let machine: LocalMachine = LocalMachine()
  let effects: Effects = Effects(processes: machine, clock: machine, terminal: machine, environment: environment())
  return ClusterOperator(effects: effects).run(script: script, arguments: Array(arguments.dropFirst(2)))
}
