package dev.weir.engine.write.segment;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.complex.ListVector;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.ipc.ReadChannel;
import org.apache.arrow.vector.ipc.message.ArrowFieldNode;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;
import org.apache.iceberg.SchemaParser;
import org.jspecify.annotations.Nullable;

/**
 * Reads segments with the same schema and row filter as one Arrow stream, and adds the column
 * {@link SegmentFormat#SEQUENCE}. Memory use is independent of the number of segments. Not
 * thread-safe.
 */
public final class SegmentReader extends ArrowReader {
  private record Group(int schemaId, @Nullable String rowFilter) {}

  private final List<SegmentRef> refs;

  /** The positions of {@link #refs} in the list that was opened. */
  private final List<Integer> indexes;

  private final SegmentFetcher fetcher;
  private final Map<Integer, String> sources = new HashMap<>();
  private final boolean[] seenByCode = new boolean[Operation.values().length];
  private final Set<Integer> unchangedFields = new HashSet<>();
  private @Nullable Schema stored;
  private @Nullable ReadChannel segment;
  private int current = -1;
  private int row;
  private long bytesRead;
  private @Nullable WeirException failure;

  private SegmentReader(
      SegmentStore store, List<SegmentRef> all, List<Integer> indexes, BufferAllocator allocator) {
    super(allocator);
    this.refs = indexes.stream().map(all::get).toList();
    this.indexes = indexes;
    this.fetcher = new SegmentFetcher(store, refs);
  }

  /** Returns one reader for each combination of schema and row filter. The caller closes them. */
  public static List<SegmentReader> open(
      SegmentStore store, List<SegmentRef> refs, BufferAllocator allocator) {
    Map<Group, List<Integer>> groups = new LinkedHashMap<>();
    for (int i = 0; i < refs.size(); i++) {
      Group group = new Group(refs.get(i).schemaId(), refs.get(i).rowFilter());
      groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(i);
    }
    return groups.values().stream()
        .map(indexes -> new SegmentReader(store, refs, indexes, allocator))
        .toList();
  }

  /** Returns the table's schema at the time that the rows were accepted. */
  public org.apache.iceberg.Schema tableSchema() {
    return SchemaParser.fromJson(stored().getCustomMetadata().get(SegmentFormat.SCHEMA_KEY));
  }

  /** See {@link SegmentRef#rowFilter}. */
  public @Nullable String rowFilter() {
    return refs.getFirst().rowFilter();
  }

  /**
   * Returns the sender's label of a segment that this reader has read.
   *
   * @param refIndex the segment's position in the list that was opened
   */
  public String source(int refIndex) {
    return Objects.requireNonNull(sources.get(refIndex), "the segment was not read");
  }

  /** Returns whether any row that was read so far has this operation. */
  public boolean contains(Operation operation) {
    return seenByCode[operation.code()];
  }

  /** Returns the field IDs in {@link SegmentFormat#UNCHANGED} of the rows that were read so far. */
  public Set<Integer> unchangedFields() {
    return Set.copyOf(unchangedFields);
  }

  /** Rethrows the failure of this reader, if any. DuckDB's scan retains only its message. */
  public void rethrowFailure() {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  protected Schema readSchema() {
    List<Field> fields = new ArrayList<>(stored().getFields());
    fields.add(SegmentFormat.sequenceField());
    return new Schema(fields);
  }

  private Schema stored() {
    if (stored == null) {
      try {
        openNext();
      } catch (IOException | RuntimeException e) {
        throw failed(e);
      }
    }
    return Objects.requireNonNull(stored);
  }

  @Override
  public boolean loadNextBatch() {
    try {
      prepareLoadNextBatch();
      while (segment != null) {
        try (ArrowRecordBatch batch = readBatch(segment)) {
          if (batch != null) {
            load(batch);
            return true;
          }
        }
        if (row != refs.get(current).rows()) {
          throw new IOException("it has " + row + " rows, not " + refs.get(current).rows());
        }
        openNext();
      }
      return false;
    } catch (IOException | RuntimeException e) {
      throw failed(e);
    }
  }

  private void openNext() throws IOException {
    segment = null;
    if (current + 1 == refs.size()) {
      return;
    }
    current++;
    row = 0;
    bytesRead += refs.get(current).bytes();
    segment = new ReadChannel(Channels.newChannel(fetcher.next()));
    Schema schema = MessageSerializer.deserializeSchema(segment);
    if (stored == null) {
      stored = schema;
    } else if (!schema.getFields().equals(stored.getFields())) {
      throw new IOException("its columns differ from those of its schema");
    }
    sources.put(indexes.get(current), schema.getCustomMetadata().get(SegmentFormat.SOURCE_KEY));
  }

  private @Nullable ArrowRecordBatch readBatch(ReadChannel channel) throws IOException {
    return (ArrowRecordBatch) MessageSerializer.deserializeMessageBatch(channel, allocator);
  }

  private void load(ArrowRecordBatch batch) throws IOException {
    int rows = batch.getLength();
    // A new buffer for each batch, because DuckDB may still be reading the previous one.
    try (ArrowBuf sequence = allocator.buffer((long) rows * Long.BYTES)) {
      long first = ((long) indexes.get(current) << Integer.SIZE) + row;
      for (int i = 0; i < rows; i++) {
        sequence.writeLong(first + i);
      }
      List<ArrowFieldNode> nodes = new ArrayList<>(batch.getNodes());
      nodes.add(new ArrowFieldNode(rows, 0));
      List<ArrowBuf> buffers = new ArrayList<>(batch.getBuffers());
      buffers.add(allocator.getEmpty());
      buffers.add(sequence);
      loadRecordBatch(new ArrowRecordBatch(rows, nodes, buffers));
    }
    row += rows;
    VectorSchemaRoot root = getVectorSchemaRoot();
    ArrowBuf operations = root.getVector(SegmentFormat.OPERATION).getDataBuffer();
    for (int i = 0; i < rows; i++) {
      seenByCode[operations.getByte(i)] = true;
    }
    collect(root.getVector(SegmentFormat.UNCHANGED), unchangedFields);
  }

  private static void collect(FieldVector lists, Set<Integer> fieldIds) {
    IntVector elements = (IntVector) ((ListVector) lists).getDataVector();
    for (int i = 0; i < elements.getValueCount(); i++) {
      fieldIds.add(elements.get(i));
    }
  }

  private WeirException failed(Exception cause) {
    failure =
        cause instanceof WeirException coded
            ? coded
            : new WeirException(
                ErrorCode.CORRUPT_DATA_FILE,
                "the segment "
                    + refs.get(current).location()
                    + " is damaged: "
                    + cause.getMessage(),
                "Restore the object from a backup.",
                cause);
    return failure;
  }

  @Override
  public long bytesRead() {
    return bytesRead;
  }

  @Override
  protected void closeReadSource() {
    segment = null;
  }
}
