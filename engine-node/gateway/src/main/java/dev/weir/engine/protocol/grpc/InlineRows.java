package dev.weir.engine.protocol.grpc;

import com.google.protobuf.ByteString;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Encodes a small result for the response to Run, which saves the client a call of JsonRows. */
final class InlineRows {
  private static final int BYTES_MAX = 256 << 10;

  private InlineRows() {}

  /** Returns all rows of a successful query as JSON, or empty if they exceed the limit. */
  static Optional<ByteString> encodeIfSmall(QueryHandle query, QueryStatus status) {
    if (status.stats().bytesReturned() > BYTES_MAX) {
      return Optional.empty();
    }
    // The JSON may be much larger than the Arrow data, so it needs a limit of its own.
    LimitedBytes json = new LimitedBytes();
    try {
      query.writeJsonRows(0, Integer.MAX_VALUE, json);
      return Optional.of(ByteString.copyFrom(json.bytes.toByteArray()));
    } catch (IOException tooLargeOrUnreadable) {
      // The client calls JsonRows, which streams the rows or reports the error.
      return Optional.empty();
    }
  }

  private static final class LimitedBytes extends OutputStream {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
      if (length > BYTES_MAX - bytes.size()) {
        throw new IOException("the rows exceed " + BYTES_MAX + " bytes");
      }
      bytes.write(from, offset, length);
    }
  }
}
