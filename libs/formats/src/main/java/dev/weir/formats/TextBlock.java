package dev.weir.formats;

import java.util.zip.CRC32C;

/**
 * A part of a UTF-8 file that is expected to consist of whole rows. A zero byte at {@code end}
 * terminates it, and a whole word can be read there.
 *
 * @param index the zero-based position among the file's blocks
 * @param last whether the file ends here; a line feed is then appended
 */
@SuppressWarnings("ArrayRecordComponent")
record TextBlock(int index, byte[] bytes, int start, int end, boolean last) {
  long checksum() {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, start, end - start);
    return checksum.getValue();
  }
}
