package dev.weir.engine.protocol.postgres.copy;

import dev.weir.engine.protocol.postgres.type.DataRows;
import dev.weir.engine.protocol.postgres.type.Encoder;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.type.ValueEncoders;
import dev.weir.engine.protocol.postgres.wire.Formats;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Encodes a result as the CopyData messages of COPY TO STDOUT, one for each row. Not thread-safe.
 */
public final class CopyWriter {
  private static final char COPY_DATA = 'd';
  private static final String CONTROLS = "\b\f\n\r\t\013";
  private static final String CONTROL_LETTERS = "bfnrtv";

  private final CopyOptions options;
  private final ZoneId zone;
  private final byte[] nullText;
  private final MessageBuffer value = new MessageBuffer();
  private boolean binaryHeaderSent;

  public CopyWriter(CopyOptions options, ZoneId zone) {
    this.options = options;
    this.zone = zone;
    this.nullText = options.nullText().getBytes(StandardCharsets.UTF_8);
  }

  /** Appends the header line, if the options call for one. */
  public void start(List<PgColumn> columns, MessageBuffer out) {
    if (!options.header()) {
      return;
    }
    int start = out.beginMessage(COPY_DATA);
    for (int i = 0; i < columns.size(); i++) {
      value.truncate(0);
      value.text(columns.get(i).name());
      field(false, out);
      out.int8(i < columns.size() - 1 ? options.delimiter() : '\n');
    }
    out.endMessage(start);
  }

  /** Returns the encoder of a batch's rows. */
  public Encoder rows(VectorSchemaRoot batch, List<PgColumn> columns) {
    if (options.format() == CopyOptions.Format.BINARY) {
      Encoder fields = DataRows.fields(batch, columns, Formats.BINARY, zone);
      return (row, out) -> {
        int start = beginBinary(out);
        fields.write(row, out);
        out.endMessage(start);
      };
    }
    List<FieldVector> vectors = batch.getFieldVectors();
    BitSet quoted = options.indexesOf(CopyOptions.Force.FORCE_QUOTE, columns);
    Encoder[] encoders = new Encoder[vectors.size()];
    Arrays.setAll(
        encoders, i -> ValueEncoders.of(vectors.get(i), columns.get(i).type(), false, zone));
    return (row, out) -> {
      int start = out.beginMessage(COPY_DATA);
      for (int i = 0; i < encoders.length; i++) {
        if (ValueEncoders.isNull(vectors.get(i), row)) {
          out.bytes(nullText);
        } else {
          value.truncate(0);
          encoders[i].write(row, value);
          field(quoted.get(i), out);
        }
        out.int8(i < encoders.length - 1 ? options.delimiter() : '\n');
      }
      out.endMessage(start);
    };
  }

  /** Appends the trailer of the binary format. */
  public void end(MessageBuffer out) {
    if (options.format() == CopyOptions.Format.BINARY) {
      int start = beginBinary(out);
      out.int16(-1);
      out.endMessage(start);
    }
  }

  /** Drivers expect the file header in the same message as the first row. */
  private int beginBinary(MessageBuffer out) {
    int start = out.beginMessage(COPY_DATA);
    if (!binaryHeaderSent) {
      binaryHeaderSent = true;
      out.bytes(CopyOptions.signature());
      // No flags, and no header extension.
      out.int64(0);
    }
    return start;
  }

  private void field(boolean quoted, MessageBuffer out) {
    if (options.format() == CopyOptions.Format.TEXT) {
      escape(out);
    } else if (quoted || needsQuotes()) {
      quote(out);
    } else {
      out.bytes(value.array(), 0, value.size());
    }
  }

  private void escape(MessageBuffer out) {
    for (int i = 0; i < value.size(); i++) {
      byte b = value.array()[i];
      int control = b < ' ' ? CONTROLS.indexOf(b) : -1;
      if (control >= 0 || b == '\\' || b == options.delimiter()) {
        out.int8('\\');
      }
      out.int8(control >= 0 ? CONTROL_LETTERS.charAt(control) : b);
    }
  }

  private boolean needsQuotes() {
    byte[] bytes = value.array();
    for (int i = 0; i < value.size(); i++) {
      byte b = bytes[i];
      if (b == options.delimiter() || b == options.quote() || b == '\n' || b == '\r') {
        return true;
      }
    }
    boolean endMarker = value.size() == 2 && bytes[0] == '\\' && bytes[1] == '.';
    return endMarker || Arrays.equals(bytes, 0, value.size(), nullText, 0, nullText.length);
  }

  private void quote(MessageBuffer out) {
    out.int8(options.quote());
    for (int i = 0; i < value.size(); i++) {
      byte b = value.array()[i];
      if (b == options.quote() || b == options.escape()) {
        out.int8(options.escape());
      }
      out.int8(b);
    }
    out.int8(options.quote());
  }
}
