import Catalog
import Testing

@Suite struct VolumeTypeTests {
  @Test(arguments: VolumeType.allCases)
  func `each volume type's performance limits are either complete or absent`(_ type: VolumeType) {
    #expect((type.operations == nil) == (type.operationsPerGiB == nil))
    #expect(type.standardOperations.map { type.operations?.lowerBound == $0 } ?? true)
    #expect(type.operationsPerMiB == nil || type.standardOperations != nil)
  }

  @Test func `only io1 and io2 require an IOPS value`() {
    #expect(VolumeType.allCases.filter(\.needsOperations) == [.io1, .io2])
  }

  @Test func `st1 is rejected as a root volume type`() {
    #expect(VolumeType.allCases.filter { !$0.canBoot } == [.st1])
  }
}
