import CZlib
import CZopfli

/// A library that writes the gzip format (RFC 1952).
package enum Compressor: Sendable {
  /// About 9% larger than `zlib`, in a quarter of the time.
  case fastZlib
  case zlib
  /// 2 to 4% smaller than zlib, in 10 to 50 times the time.
  ///
  /// libdeflate is faster, but its output differs between its versions, and so between the machines of one team.
  case zopfli

  /// Compresses bytes.
  ///
  /// The header has no file name or timestamp, so the same input always gives the same output.
  ///
  /// For zlib, large blocks suit one kind of text. With smaller ones, YAML and shell code each get their own Huffman codes.
  package func gzip(_ bytes: [UInt8], usesLargeBlocks: Bool = false) -> [UInt8] {
    let memoryLevel: Int32 = usesLargeBlocks ? 9 : 6
    return switch self {
    case .fastZlib: Self.gzipWithZlib(bytes, level: 3, memoryLevel: memoryLevel)
    case .zlib: Self.gzipWithZlib(bytes, level: Z_BEST_COMPRESSION, memoryLevel: memoryLevel)
    case .zopfli: Self.gzipWithZopfli(bytes)
    }
  }

  private static func gzipWithZlib(_ bytes: [UInt8], level: Int32, memoryLevel: Int32) -> [UInt8] {
    var stream = unsafe z_stream()
    // Use a window size of 15 bits. Adding 16 tells zlib to write the gzip format (zlib manual, deflateInit2).
    let status = unsafe deflateInit2_(
      &stream,
      level,
      Z_DEFLATED,
      15 + 16,
      memoryLevel,
      Z_DEFAULT_STRATEGY,
      ZLIB_VERSION,
      Int32(MemoryLayout<z_stream>.size)
    )
    precondition(status == Z_OK, "zlib is out of memory")
    defer { _ = unsafe deflateEnd(&stream) }
    var input = bytes
    // The buffer is large enough for the whole output, so one call is enough.
    let bound = unsafe Int(deflateBound(&stream, UInt(input.count)))
    return unsafe [UInt8](unsafeUninitializedCapacity: bound) { output, count in
      unsafe input.withUnsafeMutableBufferPointer { input in
        unsafe stream.next_in = input.baseAddress
        unsafe stream.avail_in = UInt32(input.count)
        unsafe stream.next_out = output.baseAddress
        unsafe stream.avail_out = UInt32(bound)
        let status = unsafe deflate(&stream, Z_FINISH)
        precondition(status == Z_STREAM_END, "zlib's output exceeds its deflateBound")
      }
      count = unsafe Int(stream.total_out)
    }
  }

  private static func gzipWithZopfli(_ bytes: [UInt8]) -> [UInt8] {
    var options = ZopfliOptions()
    unsafe ZopfliInitOptions(&options)
    options.numiterations = 3
    var output: UnsafeMutablePointer<UInt8>? = nil
    var count = 0
    unsafe ZopfliCompress(&options, ZOPFLI_FORMAT_GZIP, bytes, bytes.count, &output, &count)
    defer { unsafe free(output) }
    return unsafe Array(UnsafeBufferPointer(start: output, count: count))
  }
}

/// Compresses bytes in gzip format, and pads the result to a multiple of three bytes.
///
/// The base64 encoding of such a result has no `=` padding, so several encoded results can be concatenated. The extra
/// bytes are a comment in the gzip header: an empty comment adds one byte, and a single space adds two (RFC 1952,
/// section 2.3).
package func gzipAlignedForBase64(_ bytes: [UInt8], by compressor: Compressor) -> [UInt8] {
  var member = compressor.gzip(bytes)
  let missing = (3 - member.count % 3) % 3
  if missing == 0 { return member }
  // Set the flag FCOMMENT. The comment follows the ten fixed bytes of the header.
  member[3] |= 16
  member.insert(contentsOf: Array(repeating: UInt8(ascii: " "), count: missing - 1) + [0], at: 10)
  return member
}
