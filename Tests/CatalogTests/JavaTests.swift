import Catalog
import Testing

/// JVM options that each release rejects.
@Suite struct JavaTests {
  @Test(
    arguments: [
      ("5.5.0", "-XX:+PrintGCDateStamps -XX:+UseParNewGC", nil),
      ("6.0.0", "-XX:+PrintGCDateStamps", "-XX:+PrintGCDateStamps"),
      ("7.6.0", "-XX:+UseConcMarkSweepGC -XX:CMSInitiatingOccupancyFraction=70", nil),
      ("7.9.0", "-Xmx1g -XX:CMSInitiatingOccupancyFraction=70", "-XX:CMSInitiatingOccupancyFraction=70"),
      ("7.9.0", "-XX:-UseBiasedLocking", nil), ("8.0.0", "-XX:-UseBiasedLocking", "-XX:-UseBiasedLocking"),
      ("8.2.0", "-XX:MaxRAMFraction=2", nil), ("8.3.0", "-XX:MaxRAMFraction=2", "-XX:MaxRAMFraction=2"),
      ("8.3.0", "-XX:+UseG1GC -XX:MaxGCPauseMillis=20 -Xlog:gc -XX:+ExitOnOutOfMemoryError -Dmax=PermSize", nil),
      ("8.3.0", "-XX:+IgnoreUnrecognizedVMOptions -XX:MaxPermSize=1g", nil),
    ] as [(String, String, String?)]
  )
  func `an option is rejected from the Java version that removed it`(
    _ release: String,
    _ text: String,
    _ option: String?
  )
    throws
  {
    #expect(try #require(Release.named(release)).rejectedJavaOption(in: text)?.option == option)
  }
}
