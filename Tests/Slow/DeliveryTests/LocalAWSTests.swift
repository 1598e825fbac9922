import TestSupport
import Testing

/// What Terraform and the AWS CLI need from the local API's HTTP server.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct LocalAWSTests {
  @Test func `a response arrives in one piece, and 100 Continue is not delayed`() throws {
    let outcome = try #require(LocalAWS.shared).shell(
      #"""
      python3 - "${AWS_ENDPOINT_URL##*:}" << 'END'
      import socket, sys
      def first_read(rest):
          with socket.create_connection(("127.0.0.1", int(sys.argv[1])), timeout=300) as connection:
              connection.sendall(
                  b"POST / HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/x-www-form-urlencoded\r\n"
                  b"Authorization: AWS4-HMAC-SHA256 Credential=testing/20260101/us-east-1/sts/aws4_request\r\n"
                  b"Content-Length: 24\r\n" + rest)
              return connection.recv(4096).decode()
      print(sum("</GetCallerIdentityResponse>" in first_read(b"\r\nAction=GetCallerIdentity") for _ in range(50)))
      print(first_read(b"Expect: 100-continue\r\n\r\n").splitlines()[0])
      END
      """#,
      in: Scratch()
    )
    #expect(outcome.output == "50\nHTTP/1.1 100 Continue\n", "\(outcome)")
  }
}
