import Diagnostics
import Profile
import TestSupport
import Testing

struct MountOptionTests {
  @Test(arguments: [
    "defaults,noatime,nofail", "nofail,allocsize=64k,logbufs=8,logbsize=256k", "nofail,allocsize=1g,logbsize=32768",
    "nofail,x-systemd.device-timeout=1min30s,x-systemd.mount-timeout=infinity", "rw,discard,largeio,inode64,nofail",
    "nofail,prjquota,sunit=128,swidth=512", "nofail,comment=ours,x-ours.note=a", "nofail,x-systemd.growfs",
  ])
  func `safe XFS, mount and systemd options are accepted`(_ options: String) throws {
    #expect(try profile(minimal + "data: {options: '\(options)'}\n").data.options.value == options)
  }

  @Test(arguments: [
    "ro", "noauto", "bind", "remount", "user", "x-systemd.automount", "x-systemd.makefs", "x-initrd.mount",
    "norecovery", "nouuid", "logdev=/dev/sdg", "rtdev=/dev/sdg", "nobarrier", "errors=remount-ro", "fail", "offset=512",
    "X-mount.subdir=a", "X-mount.idmap=a",
  ])
  func `a harmful option is rejected at its location with a reason`(_ option: String) {
    expect(minimal + "data: {options: 'nofail,«\(option)»,noatime'}\n", gives: .error("refused-option"))
  }

  @Test func `the legacy comment syntax for systemd options is recognized`() {
    expect(minimal + "data: {options: 'nofail,«comment=systemd.automount»'}\n", gives: .error("refused-option"))
  }

  @Test(arguments: ["noatme", "nofial", "x-systemd.device-timeuot=30", "alocsize=64k", "NOATIME"])
  func `a misspelled option gets a suggestion`(_ option: String) {
    expect(minimal + "data: {options: «\(option)»}\n", gives: .error("unknown-option"))
  }

  @Test(arguments: ["_netdev", "context=system_u:object_r:a:s0", "x-systemd.requires=a.service", "zz-top", "ikeep"])
  func `an unassessed option is passed through with a warning`(_ option: String) {
    expect(minimal + "data: {options: 'nofail,«\(option)»'}\n", gives: .warning("unchecked-option"))
  }

  @Test(arguments: [
    "noatime=1", "logbufs", "logbufs=", "logbufs=9", "logbufs=1", "logbsize=24k", "logbsize=8k", "logbsize=512k",
    "logbsize=99999999999g", "x-systemd.device-timeout=soon", "x-systemd.device-timeout=3parsecs",
  ])
  func `an option with an invalid value is rejected`(_ option: String) {
    expect(minimal + "data: {options: \"nofail,«\(option)»\"}\n", gives: .error("bad-option"))
  }

  @Test(arguments: ["sunit=8", "swidth=8", "sunit=8,swidth=12", "sunit=8,swidth=16,noalign"])
  func `sunit and swidth must be set together and be compatible`(_ options: String) {
    expect(minimal + "data: {options: «'nofail,\(options)'»}\n", gives: .error("bad-option"))
  }
}
