package dev.weir.engine.result;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.TypeName;
import dev.weir.types.ArrowTypeMapping;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseVariableWidthViewVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntervalMonthDayNanoVector;
import org.apache.arrow.vector.NullVector;
import org.apache.arrow.vector.ValueVector;
import org.apache.arrow.vector.VectorLoader;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.compression.NoCompressionCodec;
import org.apache.arrow.vector.dictionary.Dictionary;
import org.apache.arrow.vector.dictionary.DictionaryEncoder;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.ipc.message.ArrowFieldNode;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.types.pojo.DictionaryEncoding;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Copies a DuckDB result in Arrow format to a sink, converting it to the schema that clients see.
 * In that schema, fields carry their SQL type names as metadata, ENUM dictionaries are decoded to
 * their values, and timestamps with time zone are in UTC. Buffers are forwarded without copying,
 * except for dictionaries.
 */
public final class ArrowDrain {
  private final ArrowReader reader;
  private final BufferAllocator allocator;
  private final Schema published;

  private ArrowDrain(ArrowReader reader, BufferAllocator allocator, Schema published) {
    this.reader = reader;
    this.allocator = allocator;
    this.published = published;
  }

  /**
   * Reads {@code reader} to the end on this thread.
   *
   * @param typeNames DuckDB's SQL type name for each column
   * @param allocator allocates the batches that the sink sees; must share a root with the reader's
   *     allocator, which owns the buffers
   */
  public static void drain(
      ArrowReader reader, List<String> typeNames, BufferAllocator allocator, BatchSink sink)
      throws IOException {
    Schema schema = publishedSchema(reader.getVectorSchemaRoot().getSchema(), typeNames);
    new ArrowDrain(reader, allocator, schema).drainInto(sink);
  }

  private void drainInto(BatchSink sink) throws IOException {
    sink.start(published);
    try (VectorSchemaRoot root = VectorSchemaRoot.create(published, allocator)) {
      VectorLoader loader = new VectorLoader(root);
      while (reader.loadNextBatch()) {
        VectorSchemaRoot exported = reader.getVectorSchemaRoot();
        if (exported.getRowCount() == 0) {
          continue;
        }
        try (ArrowRecordBatch batch = unload(exported)) {
          loader.load(batch);
        }
        sink.batch(root);
        root.clear();
      }
    }
  }

  private static Schema publishedSchema(Schema exported, List<String> typeNames) {
    List<Field> fields = new ArrayList<>();
    for (int i = 0; i < exported.getFields().size(); i++) {
      fields.add(
          ArrowTypeMapping.published(
              exported.getFields().get(i), TypeName.parseLenient(typeNames.get(i))));
    }
    return new Schema(fields, exported.getCustomMetadata());
  }

  private ArrowRecordBatch unload(VectorSchemaRoot exported) throws IOException {
    Unloaded unloaded = new Unloaded();
    try {
      for (FieldVector vector : exported.getFieldVectors()) {
        append(vector, unloaded);
      }
      return new ArrowRecordBatch(
          exported.getRowCount(),
          unloaded.nodes,
          unloaded.buffers,
          NoCompressionCodec.DEFAULT_BODY_COMPRESSION,
          unloaded.variadicCounts,
          true);
    } finally {
      // The decoded vectors can be closed now, because the record batch holds its own references to
      // their buffers.
      unloaded.decoded.forEach(ValueVector::close);
    }
  }

  private void append(FieldVector vector, Unloaded to) throws IOException {
    DictionaryEncoding encoding = vector.getField().getDictionary();
    if (encoding != null) {
      Dictionary dictionary = reader.lookup(encoding.getId());
      FieldVector decoded = (FieldVector) DictionaryEncoder.decode(vector, dictionary);
      to.decoded.add(decoded);
      append(decoded, to);
      return;
    }
    if (vector instanceof IntervalMonthDayNanoVector intervals) {
      requireNoOverflow(intervals);
    }
    to.nodes.add(new ArrowFieldNode(vector.getValueCount(), nullCount(vector)));
    List<ArrowBuf> buffers = vector.getFieldBuffers();
    to.buffers.addAll(buffers);
    if (vector instanceof BaseVariableWidthViewVector) {
      // Count the data buffers of a view vector: all buffers except the first two, which hold the
      // validity bitmap and the views.
      to.variadicCounts.add((long) buffers.size() - 2);
    }
    for (FieldVector child : vector.getChildrenFromFields()) {
      append(child, to);
    }
  }

  /**
   * DuckDB converts microseconds to nanoseconds without an overflow check. A product that has
   * wrapped around is no multiple of 1,000, unless it has wrapped a multiple of 125 times, which
   * takes a time part of over 72,000 years. {@link IntervalGuard} refuses those.
   */
  private static void requireNoOverflow(IntervalMonthDayNanoVector intervals) {
    for (int row = 0; row < intervals.getValueCount(); row++) {
      if (!intervals.isNull(row)
          && IntervalMonthDayNanoVector.getNanoseconds(intervals.getDataBuffer(), row) % 1_000
              != 0) {
        throw new WeirException(
            ErrorCode.VALUE_ERROR,
            "the result has an interval whose time part exceeds 2,562,047 hours",
            "Cast the interval to VARCHAR, or convert it to seconds with epoch().");
      }
    }
  }

  private static int nullCount(FieldVector vector) {
    return vector instanceof NullVector ? vector.getValueCount() : vector.getNullCount();
  }

  private static final class Unloaded {
    private final List<ArrowFieldNode> nodes = new ArrayList<>();
    private final List<ArrowBuf> buffers = new ArrayList<>();
    private final List<Long> variadicCounts = new ArrayList<>();
    private final List<FieldVector> decoded = new ArrayList<>();
  }
}
