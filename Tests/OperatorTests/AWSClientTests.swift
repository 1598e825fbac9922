import AWS
import Platform
import Testing

/// A call that fails, in any way, must never read as "nothing there".
struct AWSClientTests {
  private func volumes(after reply: ProcessResult) throws -> [EBSVolume] {
    try AWSClient(runner: FakeMachine { _ in reply }, environment: [:]).volumes(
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

  // From botocore's exceptions.py and credentials.py, and the "Common errors" of the EC2, STS and Systems Manager API references.
  @Test(arguments: [
    "An error occurred (ExpiredToken) when calling the GetCallerIdentity operation: The security token included in the request is expired",
    "An error occurred (RequestExpired) when calling the DescribeVolumes operation: Request has expired.",
    "An error occurred (AuthFailure) when calling the DescribeVolumes operation: AWS was not able to validate the provided access credentials",
    "An error occurred (UnrecognizedClientException) when calling the GetParameter operation: The security token included in the request is invalid.",
    "Waiter InstanceTerminated failed: Request has expired.",
    "The SSO session associated with this profile has expired or is otherwise invalid. To refresh this SSO session run aws sso login",
    "Error loading SSO Token: Token for my-sso does not exist",
    "Your session has expired. Please reauthenticate using 'aws login'.",
    "Credentials were refreshed, but the refreshed credentials are still expired.",
    "Error when retrieving credentials from custom-process: exit status 1",
    "Unable to locate credentials",
  ])
  func `every kind of expired credentials ends even a read that may fail`(error: String) {
    #expect(throws: ExpiredCredentials.self) { try Lookup { try volumes(after: .failure(error)) } }
  }
}
