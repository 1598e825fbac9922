import Diagnostics
import Arguments
import Testing

@Suite struct UsageErrorTests {
  private static let valueHelp = "write `--output DIR`, or `--output=DIR` if the value starts with a dash"

  @Test(
    "Every usage error has a message and help",
    arguments: [
      ("", "no command given", "see `kafka-cloud-init --help`"),
      ("--color never", "no command given", "see `kafka-cloud-init --help`"),
      ("rendr dev", "unknown command `rendr`", "did you mean `render`?"),
      ("xyzzy", "unknown command `xyzzy`", "see `kafka-cloud-init --help`"),
      ("''", "unknown command ``", "see `kafka-cloud-init --help`"),
      ("render dev --outptu x", "unknown option `--outptu`", "did you mean `--output`?"),
      ("render dev --outptu=x", "unknown option `--outptu`", "did you mean `--output`?"),
      ("render dev --enc=gzip", "unknown option `--enc`", "did you mean `--encoding`?"),
      ("render dev --xyzzy", "unknown option `--xyzzy`", "see `kafka-cloud-init render --help`"),
      ("render dev --=x", "unknown option `--`", "see `kafka-cloud-init render --help`"),
      ("render dev -qx", "unknown option `-x` in `-qx`", "see `kafka-cloud-init render --help`"),
      ("render dev -x", "unknown option `-x`", "see `kafka-cloud-init render --help`"),
      ("render dev -stdout", "unknown option `-s` in `-stdout`", "did you mean `--stdout`?"),
      ("--check render", "unknown option `--check`", "see `kafka-cloud-init --help`"),
      ("completion --pag x", "unknown option `--pag`", "see `kafka-cloud-init completion --help`"),
      ("render dev --output", "option `--output` requires a value", valueHelp),
      ("render dev -o --check", "option `--output` requires a value", valueHelp),
      ("render dev --output=", "option `--output` requires a value", valueHelp),
      ("render dev -o ''", "option `--output` requires a value", valueHelp),
      (
        "render dev --set", "option `--set` requires a value",
        "write `--set PATH=VALUE`, or `--set=PATH=VALUE` if the value starts with a dash"
      ),
      ("render dev --check=yes", "option `--check` doesn't accept a value", "see `kafka-cloud-init render --help`"),
      ("render --help=yes", "option `--help` doesn't accept a value", "see `kafka-cloud-init render --help`"),
      (
        "render dev --encoding gzp",
        "invalid value `gzp` for `--encoding`: expected plain, gzip, base64 or gzip+base64", "did you mean `gzip`?"
      ),
      (
        "render dev --color=sometimes",
        "invalid value `sometimes` for `--color`: expected auto, always or never",
        "see `kafka-cloud-init render --help`"
      ),
      (
        "compose dev --node 1 --delivery terrafrom",
        "invalid value `terrafrom` for `--delivery`: expected launch-template, terraform or cloudformation",
        "did you mean `terraform`?"
      ),
      (
        "compose dev --node 1 --delivery launch-template,terraform]",
        "invalid value `terraform]` for `--delivery`: expected launch-template, terraform or cloudformation",
        "did you mean `terraform`?"
      ),
      (
        "compose dev --node 1 --delivery terraform,",
        "invalid value `` for `--delivery`: expected launch-template, terraform or cloudformation",
        "see `kafka-cloud-init compose --help`"
      ),
      ("completion bsh", "invalid value `bsh` for `SHELL`: expected bash, zsh or fish", "did you mean `bash`?"),
      (
        "help rendr",
        "invalid value `rendr` for `COMMAND`: expected render, compose, catalog or completion", "did you mean `render`?"
      ),
      ("render dev -o a --output=b", "option `--output` was given more than once", "give it only once"),
      ("render dev -qq", "option `--quiet` was given more than once", "give it only once"),
      ("render dev --node 2", "option `--node` requires `--stdout`", "add `--stdout`"),
      (
        "render dev --check --stdout", "options `--stdout` and `--check` can't be used together", "remove one of them"
      ),
      ("render", "missing argument PROFILE", "see `kafka-cloud-init render --help`"),
      ("completion", "missing argument SHELL", "see `kafka-cloud-init completion --help`"),
      ("compose dev prod --node=1", "unexpected argument `prod`", "see `kafka-cloud-init compose --help`"),
      ("catalog dev", "unexpected argument `dev`", "see `kafka-cloud-init catalog --help`"),
      ("help render compose", "unexpected argument `compose`", "see `kafka-cloud-init help --help`"),
      ("completion --page bash", "unexpected argument `bash`", "see `kafka-cloud-init completion --help`"),
    ]
  )
  func texts(words: String, message: String, help: String) throws {
    let arguments = words.split(separator: " ").map { $0 == "''" ? "" : String($0) }
    let error = try #require(throws: UsageError.self) { try program.parse(arguments) }
    let diagnostic = program.diagnostic(for: error)
    #expect(diagnostic.message == message)
    #expect(diagnostic.help == help)
    #expect(diagnostic.id == .usage)
  }

  @Test("A usage error exits with EX_USAGE from sysexits.h")
  func exitCode() {
    #expect(UsageError.exitCode == 64)
  }
}
