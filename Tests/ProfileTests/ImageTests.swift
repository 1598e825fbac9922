import Diagnostics
import Profile
import TestSupport
import Testing

struct ImageTests {
  private static func a(_ count: Int) -> String { String(repeating: "a", count: count) }

  @Test(arguments: [
    "a:b", "confluentinc/cp-kafka:5.3.1", "registry.example:5000/a/b:1", "a/b@sha256:\(a(64))", "a@sha512:\(a(128))",
    "a:1@sha256:\(a(64))", "localhost/a:1", "localhost:1/a:1", "Registry.example/a:1", "[2001:db8::1]:5000/a:1",
    "[::1]/a:1",
    "a.b/c_d/e__f/g--h.i:_1.2-X", "10.0.0.1:65535/a:1", "\(a(255)):1", "a:\(a(128))", "\(a(63)):1",
  ])
  func `valid Docker image references are accepted`(_ image: String) throws {
    let profile = try profile(minimal + "services: {broker: {image: '\(image)'}}\n")
    #expect(profile.services?.first?.image?.value == image)
  }

  @Test(arguments: [
    "", ":b", "/a:b", "a//b:1", "a/:1", "@sha256:\(a(64))", "a", "a/b", "registry.example:5000/a/b", "a:",
    "a:\(a(129))", "a:1:2", "a/b:1:latest", "a:.1", "a:-1", "a:$TAG", "a:`id`", "a:1+2", "Confluentinc/cp-kafka:1",
    "confluentinc/CP-kafka:1", "registry.example/A:1", "-a:b", "a-:b", "a..b:1", "a___b:1", "a_-b:1", "a/.b:1", "a$b:1",
    "registry.example:0/a:1", "registry.example:65536/a:1", "registry.example:/a:1", "registry.example:5000x/a:1",
    "[::1]:x/a:1", "my_registry.example/a:1", ".a/b:1", "a-.b/c:1", "[::1/a:1", "[::g]:1/a:1", "[::1]5000/a:1",
    "a@sha256:\(a(64))@sha256:\(a(64))", "a@", "a@sha256", "a@md5:\(a(32))", "a@SHA256:\(a(64))", "a@sha256:\(a(63))",
    "a@sha256:\(a(65))", "a@sha512:\(a(64))", "a@sha256:\(a(63))A", "a@sha256:\(a(63))g", "\(a(64)):1", "\(a(256)):1",
    "a b:1", "a:1\u{301}", "\u{2060}a:1", "a:1\u{200D}", "a\u{600}:1",
  ])
  func `an invalid image reference is rejected with help`(_ image: String) {
    expect(minimal + "services: {broker: {image: «'\(image)'»}}\n", gives: .error("bad-image"))
  }
}
