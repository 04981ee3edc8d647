package dev.weir.engine.protocol.postgres.type;

import dev.weir.engine.protocol.postgres.wire.Formats;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import java.time.ZoneId;
import java.util.List;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.complex.UnionVector;

/** Encodes rows as a column count followed by values with their lengths. Stateless. */
public final class DataRows {
  private DataRows() {}

  /**
   * Returns the encoder of a batch's DataRow messages.
   *
   * @param columns the columns that the client expects
   */
  public static Encoder of(
      VectorSchemaRoot batch, List<PgColumn> columns, Formats formats, ZoneId zone) {
    Encoder fields = fields(batch, columns, formats, zone);
    return (row, out) -> {
      int start = out.beginMessage('D');
      fields.write(row, out);
      out.endMessage(start);
    };
  }

  /** Returns the encoder of the content of those messages, which a binary COPY shares. */
  public static Encoder fields(
      VectorSchemaRoot batch, List<PgColumn> columns, Formats formats, ZoneId zone) {
    FieldVector[] vectors = batch.getFieldVectors().toArray(FieldVector[]::new);
    Encoder[] values = new Encoder[vectors.length];
    boolean[] hasNulls = new boolean[vectors.length];
    for (int i = 0; i < vectors.length; i++) {
      hasNulls[i] = vectors[i].getNullCount() > 0 || vectors[i] instanceof UnionVector;
      values[i] = ValueEncoders.of(vectors[i], columns.get(i).type(), formats.isBinary(i), zone);
    }
    return (row, out) -> {
      out.int16(vectors.length);
      for (int i = 0; i < vectors.length; i++) {
        writeValue(hasNulls[i] && ValueEncoders.isNull(vectors[i], row), values[i], row, out);
      }
    };
  }

  static void writeValue(boolean isNull, Encoder value, int row, MessageBuffer out) {
    if (isNull) {
      out.int32(-1);
    } else {
      int start = out.beginValue();
      value.write(row, out);
      out.endValue(start);
    }
  }

  /** Appends a RowDescription. */
  public static void describe(List<PgColumn> columns, Formats formats, MessageBuffer out) {
    formats.requireCount(columns.size());
    int start = out.beginMessage('T');
    out.int16(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      PgColumn column = columns.get(i);
      out.string(column.name());
      // The table and the column number, which a result does not track.
      out.int32(0);
      out.int16(0);
      out.int32(column.type().oid());
      out.int16(column.type().length());
      out.int32(column.modifier());
      out.int16(formats.isBinary(i) ? 1 : 0);
    }
    out.endMessage(start);
  }
}
