package dev.weir.engine.write.segment;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A batch of changes to one table, encoded as {@link SegmentFormat} describes. Immutable. */
public final class Segment {
  /** The maximum size of {@link #rejections}. */
  public static final int REJECTIONS_MAX = 100;

  private final ByteBuffer content;
  private final int schemaId;
  private final Map<Operation, Integer> counts;
  private final List<Rejection> rejections;
  private final @Nullable String rowFilter;

  Segment(
      ByteBuffer content,
      int schemaId,
      Map<Operation, Integer> counts,
      List<Rejection> rejections,
      @Nullable String rowFilter) {
    this.content = content;
    this.schemaId = schemaId;
    this.counts = Map.copyOf(counts);
    this.rejections = List.copyOf(rejections);
    this.rowFilter = rowFilter;
  }

  /** Returns the number of rows, including rejected rows. */
  public int rows() {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }

  public int rejectedRows() {
    return count(Operation.REJECTED);
  }

  public int count(Operation operation) {
    return counts.getOrDefault(operation, 0);
  }

  /** Returns the first {@link #REJECTIONS_MAX} rejected rows. */
  public List<Rejection> rejections() {
    return rejections;
  }

  public boolean contains(Operation operation) {
    return count(operation) > 0;
  }

  public int bytes() {
    return content.remaining();
  }

  /** See {@link SegmentRef#schemaId}. */
  public int schemaId() {
    return schemaId;
  }

  /** See {@link SegmentRef#rowFilter}. */
  public @Nullable String rowFilter() {
    return rowFilter;
  }

  /** Returns this segment with the sender's row filter; null or empty for none. */
  public Segment withRowFilter(@Nullable String filter) {
    return new Segment(
        content, schemaId, counts, rejections, filter == null || filter.isEmpty() ? null : filter);
  }

  ByteBuffer content() {
    return content.asReadOnlyBuffer();
  }
}
