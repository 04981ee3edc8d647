package dev.weir.engine.protocol.postgres.type;

import dev.weir.engine.protocol.postgres.wire.Formats;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.List;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Rows that hold each value in the text and in the binary format. The query of a SQL cursor runs
 * before a FETCH specifies the formats, and each FETCH may specify others. A row is framed like a
 * message. Stateless.
 */
public final class DualRows {
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  /** The length that stands for a value without a binary format. */
  private static final int UNREPRESENTABLE = -2;

  private DualRows() {}

  /** Returns the encoder of a batch's rows. */
  public static Encoder of(VectorSchemaRoot batch, List<PgColumn> columns, ZoneId zone) {
    FieldVector[] vectors = batch.getFieldVectors().toArray(FieldVector[]::new);
    Encoder[] text = new Encoder[vectors.length];
    Encoder[] binary = new Encoder[vectors.length];
    for (int i = 0; i < vectors.length; i++) {
      text[i] = ValueEncoders.of(vectors[i], columns.get(i).type(), false, zone);
      binary[i] = ValueEncoders.of(vectors[i], columns.get(i).type(), true, zone);
    }
    return (row, out) -> {
      int start = out.beginMessage('D');
      for (int i = 0; i < vectors.length; i++) {
        boolean isNull = ValueEncoders.isNull(vectors[i], row);
        DataRows.writeValue(isNull, text[i], row, out);
        int end = out.size();
        try {
          DataRows.writeValue(isNull, binary[i], row, out);
        } catch (PgException failure) {
          if (failure.state() != SqlState.DATETIME_FIELD_OVERFLOW) {
            throw failure;
          }
          out.truncate(end);
          out.int32(UNREPRESENTABLE);
        }
      }
      out.endMessage(start);
    };
  }

  /** Appends the rows as DataRow messages in the given formats. */
  public static void select(MessageBuffer rows, int columns, Formats formats, MessageBuffer out) {
    ByteBuffer in = ByteBuffer.wrap(rows.array(), 0, rows.size());
    while (in.hasRemaining()) {
      in.position(in.position() + HEADER_BYTES);
      int complete = out.size();
      int start = out.beginMessage('D');
      out.int16(columns);
      for (int i = 0; i < 2 * columns; i++) {
        int length = in.getInt();
        if (formats.isBinary(i / 2) == (i % 2 == 1)) {
          if (length == UNREPRESENTABLE) {
            out.truncate(complete);
            throw new PgException(
                SqlState.DATETIME_FIELD_OVERFLOW,
                "a date or time has no exact value in the binary format",
                "Fetch it in the text format, or cast it to TIMESTAMP or VARCHAR.");
          }
          out.int32(length);
          out.bytes(rows.array(), in.position(), Math.max(0, length));
        }
        in.position(in.position() + Math.max(0, length));
      }
      out.endMessage(start);
    }
  }
}
