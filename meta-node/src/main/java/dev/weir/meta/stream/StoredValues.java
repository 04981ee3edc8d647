package dev.weir.meta.stream;

import com.google.protobuf.Message;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import java.util.List;

/** Reads Protobuf messages from the replicated state. */
final class StoredValues {
  /** The version of a key that does not exist. Log indexes of writes start above it. */
  static final long ABSENT = 0;

  private StoredValues() {}

  /** Returns the value of a key, or {@code empty} with the version {@link #ABSENT}. */
  static <T extends Message> Versioned<T> read(StateView view, byte[] key, T empty) {
    Versioned<byte[]> stored = view.find(key);
    return stored == null ? new Versioned<>(ABSENT, empty) : parse(stored, empty);
  }

  static <T extends Message> Versioned<T> parse(Versioned<byte[]> stored, T empty) {
    return new Versioned<>(stored.changedAt(), parse(stored.value(), empty));
  }

  @SuppressWarnings("unchecked")
  static <T extends Message> T parse(byte[] value, T empty) {
    return (T) RecordParser.parse(value, empty.getParserForType());
  }

  /** Returns all entries under a prefix, whose number the caller must bound. */
  static List<StateView.Entry> scan(StateView view, byte[] prefix) {
    return view.scan(prefix, new byte[0], Integer.MAX_VALUE);
  }
}
