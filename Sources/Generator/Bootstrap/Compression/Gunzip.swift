import CZlib

/// Decompresses gzip data (RFC 1952); nil if it is invalid or expands to more than 1 MiB.
///
/// The data may have several members, as the user-data of a stack has.
package func gunzipped(_ bytes: [UInt8]) -> [UInt8]? {
  guard bytes.starts(with: [0x1F, 0x8B]) else { return nil }
  var stream = unsafe z_stream()
  // Use a window size of 15 bits. Adding 16 tells zlib to expect the gzip format.
  let began = unsafe inflateInit2_(&stream, 15 + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
  precondition(began == Z_OK, "zlib is out of memory")
  defer { _ = unsafe inflateEnd(&stream) }
  var input = bytes
  var isWhole = false
  let output = unsafe [UInt8](unsafeUninitializedCapacity: 1 << 20) { output, count in
    unsafe input.withUnsafeMutableBufferPointer { input in
      unsafe stream.next_in = input.baseAddress
      unsafe stream.avail_in = UInt32(input.count)
      unsafe stream.next_out = output.baseAddress
      unsafe stream.avail_out = UInt32(output.count)
      repeat {
        isWhole = unsafe inflateReset(&stream) == Z_OK && inflate(&stream, Z_FINISH) == Z_STREAM_END
      } while unsafe isWhole && bytes.suffix(Int(stream.avail_in)).starts(with: [0x1F, 0x8B])
    }
    count = unsafe output.count - Int(stream.avail_out)
  }
  return isWhole ? output : nil
}
