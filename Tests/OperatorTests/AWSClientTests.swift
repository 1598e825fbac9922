import AWS
import Platform
import Testing

/// A call that fails, in any way, must never read as "nothing there".
struct AWSClientTests {
  private func volumes(after reply: ProcessResult) throws -> [EBSVolume] {
    try AWSClient(runner: FakeMachine { _ in reply }, environment: [:]) { _ in }.volumes(
      tagged: ("kafka-cluster", "shop")
    )
  }

  @Test(arguments: [
    (ProcessResult.failure("\nAn error occurred (RequestLimitExceeded)\n"), "An error occurred (RequestLimitExceeded)"),
    (.success(""), "aws ec2 describe-volumes returned an unexpected reply."),
    (.success("{}"), "aws ec2 describe-volumes returned an unexpected reply."),
    (.success(#"{"Volumes": [{"VolumeId": "vol-1"#), "aws ec2 describe-volumes returned an unexpected reply."),
    (.success(#"{"Volumes": [{"VolumeId": "vol-1"}]}"#), "aws ec2 describe-volumes returned an unexpected reply."),
    (.success(#"{"Volumes": [], "NextToken": "a"}"#), "aws ec2 describe-volumes returned only a part of its list."),
  ])
  func `a failed or partial listing throws`(reply: ProcessResult, message: String) {
    #expect(#expect(throws: AWSError.self) { try volumes(after: reply) }?.message == message)
  }

  @Test func `a state that AWS adds later is read as unknown`() throws {
    let volume =
      #"{"VolumeId": "vol-1", "State": "new", "AvailabilityZone": "a", "VolumeType": "gp3", "Size": 1, "CreateTime": "2026-12-20T03:00:07.120Z"}"#
    let listed = try volumes(after: .success(#"{"Volumes": [\#(volume)]}"#))
    #expect(listed.map(\.state) == [.unknown] && listed.map(\.createTime.minute) == ["2026-12-20T03:00"])
  }

  @Test func `expired credentials end even a read that may fail`() {
    #expect(throws: ExpiredCredentials.self) {
      try Lookup { try volumes(after: .failure("An error occurred (ExpiredToken)")) }
    }
  }
}
