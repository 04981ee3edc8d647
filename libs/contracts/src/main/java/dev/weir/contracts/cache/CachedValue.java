package dev.weir.contracts.cache;

import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * A cached value that consists of a description, which is stored as JSON, and binary content.
 *
 * @param <T> the type of the description
 */
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
public record CachedValue<T>(T header, byte[] content) {
  public byte[] encode() {
    byte[] json = InternalJson.write(JsonMappers.LENIENT, header).getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Integer.BYTES + json.length + content.length)
        .putInt(json.length)
        .put(json)
        .put(content)
        .array();
  }

  /** Decodes a value. Returns empty if it has another format, as written by another release. */
  public static <T> Optional<CachedValue<T>> decode(byte[] bytes, Class<T> type) {
    int length = bytes.length < Integer.BYTES ? -1 : ByteBuffer.wrap(bytes).getInt();
    if (length < 0 || length > bytes.length - Integer.BYTES) {
      return Optional.empty();
    }
    try {
      T header = JsonMappers.LENIENT.readValue(bytes, Integer.BYTES, length, type);
      byte[] content = Arrays.copyOfRange(bytes, Integer.BYTES + length, bytes.length);
      return Optional.of(new CachedValue<>(header, content));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
