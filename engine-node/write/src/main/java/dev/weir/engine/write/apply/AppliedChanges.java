package dev.weir.engine.write.apply;

import java.util.List;

/**
 * The result of a committed {@link ChangeSet}. Immutable.
 *
 * @param rowsWritten the number of rows added to the table
 * @param rowsRemoved the number of stored rows that were replaced or deleted by key
 * @param rejectedBySegment the number of rejected rows of each segment, including the rows that
 *     were already rejected when the segment was built
 * @param rejections the first {@link #SEGMENT_REJECTIONS_MAX} rejections of each segment, in log
 *     order, and at most {@link #REJECTIONS_MAX} in all
 */
public record AppliedChanges(
    long rowsWritten, long rowsRemoved, List<Long> rejectedBySegment, List<Rejection> rejections) {
  public static final int SEGMENT_REJECTIONS_MAX = 100;
  public static final int REJECTIONS_MAX = 2_000;

  /**
   * A rejected row.
   *
   * @param segment the index of its segment in the set
   * @param row its zero-based index in the segment
   * @param position its position in the source
   * @param reason the name of an error code, a colon and a message
   */
  public record Rejection(int segment, long row, String position, String reason) {}

  /** Returns the number of rejected rows of all segments. */
  public long rejectedRows() {
    return rejectedBySegment.stream().mapToLong(Long::longValue).sum();
  }
}
