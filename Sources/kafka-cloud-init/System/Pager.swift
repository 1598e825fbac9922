import Platform

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// The width of standard output; nil if it is not a terminal.
func terminalColumns() -> Int? {
  guard isatty(STDOUT_FILENO) == 1 else { return nil }
  var size = winsize()
  _ = unsafe ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size)
  // A serial console reports no size.
  return size.ws_col > 0 ? Int(size.ws_col) : 80
}

/// Shows text in `$PAGER` or less, or prints it if that can't be started.
///
/// As in git, `$PAGER` is a shell command, and an empty one turns paging off.
func showInPager(_ text: String) throws(FileError) {
  let pager = unsafe getenv("PAGER").map { unsafe String(cString: $0) } ?? "less 2> /dev/null"
  if pager.isEmpty || !send(text, to: pager) { try printOutput(text) }
}

private func send(_ text: String, to pager: String) -> Bool {
  var request: ProcessRequest = ProcessRequest("/bin/sh", ["-c", pager], input: Array(text.utf8))
  (request.output, request.errors) = (.inherited, .inherited)
  // Exit if the text fits the screen, show colors, and leave the text there.
  request.environment = ["LESS": "-FRX \(variable("LESS"))"]
  guard let child: ChildProcess = try? ChildProcess(request) else { return false }
  // Ctrl-C is meant for the pager.
  _ = signal(SIGINT, SIG_IGN)
  while true {
    // The shell's exit statuses for a command that can't be executed or found (POSIX, "Exit Status for Commands").
    if let result: ProcessResult = child.wait(milliseconds: 1_000) { return ![126, 127].contains(result.status) }
  }
}
