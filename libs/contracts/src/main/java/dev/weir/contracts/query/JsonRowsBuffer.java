package dev.weir.contracts.query;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Collects JSON rows and parses them as a tree, within limits that follow the size of the heap.
 * Exceeding a limit is RESULT_TOO_LARGE. Not thread-safe.
 */
final class JsonRowsBuffer extends OutputStream {
  /** The text and the strings of the tree are both in memory, and leave half of the heap. */
  private static final int HEAP_BYTES_PER_BYTE = 4;

  /** The node of a short string or list takes about 70 bytes. */
  private static final int HEAP_BYTES_PER_TOKEN = 100;

  private final List<InputStream> pieces = new ArrayList<>();
  private final long bytesMax;
  private final long tokensMax;
  private long size;

  JsonRowsBuffer(long heapBytes) {
    this.bytesMax = heapBytes / HEAP_BYTES_PER_BYTE;
    this.tokensMax = heapBytes / HEAP_BYTES_PER_TOKEN;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    size += length;
    if (size > bytesMax) {
      throw tooLarge((bytesMax >> 20) + " MiB", null);
    }
    pieces.add(new ByteArrayInputStream(Arrays.copyOfRange(bytes, offset, offset + length)));
  }

  JsonNode parse(ObjectMapper mapper) throws IOException {
    JsonFactory factory =
        size <= tokensMax
            ? mapper.getFactory()
            : JsonFactory.builder()
                .streamReadConstraints(
                    StreamReadConstraints.builder().maxTokenCount(tokensMax).build())
                .build();
    try (JsonParser parser =
        factory.createParser(new SequenceInputStream(Collections.enumeration(pieces)))) {
      return mapper.readTree(parser);
    } catch (StreamConstraintsException e) {
      throw tooLarge(
          String.format(
              Locale.ROOT,
              "%,d values, or of %,d characters in one value",
              tokensMax,
              StreamReadConstraints.DEFAULT_MAX_STRING_LEN),
          e);
    }
  }

  private static WeirException tooLarge(String limit, @Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.RESULT_TOO_LARGE,
        "The rows exceed the limit of " + limit + ".",
        "Aggregate in the query, or select fewer or shorter columns.",
        cause);
  }
}
