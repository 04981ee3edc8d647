package dev.weir.meta.state;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

/** Parses stored records as Protobuf messages. */
public final class RecordParser {
  private RecordParser() {}

  public static <T> T parse(StateView.Entry entry, Parser<T> parser) {
    return parse(entry.value().value(), parser);
  }

  public static <T> T parse(byte[] value, Parser<T> parser) {
    try {
      return parser.parseFrom(value);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a record of the meta state is corrupt", e);
    }
  }
}
