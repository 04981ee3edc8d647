package dev.weir.contracts.cache;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The stored form of a cached value: a checksum, the expiration time and the value. Stateless. */
final class CacheEnvelope {
  private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;

  private CacheEnvelope() {}

  static byte[] wrap(byte[] value, Instant expires) {
    ByteBuffer stored = ByteBuffer.allocate(HEADER_BYTES + value.length);
    stored.putInt(0).putLong(expires.toEpochMilli()).put(value);
    return stored.putInt(0, checksum(stored.array())).array();
  }

  /** Returns the value, or empty if it is damaged or has expired. */
  static Optional<byte[]> unwrap(byte[] stored, Instant now) {
    ByteBuffer header = ByteBuffer.wrap(stored);
    boolean valid =
        stored.length >= HEADER_BYTES
            && header.getInt() == checksum(stored)
            && header.getLong() > now.toEpochMilli();
    return valid
        ? Optional.of(Arrays.copyOfRange(stored, HEADER_BYTES, stored.length))
        : Optional.empty();
  }

  private static int checksum(byte[] stored) {
    CRC32C checksum = new CRC32C();
    checksum.update(stored, Integer.BYTES, stored.length - Integer.BYTES);
    return (int) checksum.getValue();
  }
}
