import Catalog
import Testing

@Suite struct VolumeTypeTests {
  @Test(arguments: VolumeType.allCases)
  func `each volume type's performance limits are either complete or absent`(_ type: VolumeType) {
    #expect((type.iopsRange == nil) == (type.maxIOPSPerGiB == nil))
    #expect(type.baselineIOPS.map { type.iopsRange?.lowerBound == $0 } ?? true)
    #expect(type.iopsPerMiB == nil || type.baselineIOPS != nil)
  }

  @Test func `only io1 and io2 require an IOPS value`() {
    #expect(VolumeType.allCases.filter(\.requiresIOPS) == [.io1, .io2])
  }

  @Test func `st1 is rejected as a root volume type`() {
    #expect(VolumeType.allCases.filter { !$0.canBoot } == [.st1])
  }
}
