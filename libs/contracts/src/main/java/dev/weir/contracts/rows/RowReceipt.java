package dev.weir.contracts.rows;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The acknowledgement of a batch of rows, which are now durable.
 *
 * @param accepted the number of valid rows
 * @param rejected the number of rows that change nothing and are stored with a reason
 * @param rejections the first 100 rejected rows
 * @param duplicate whether the channel had already accepted this offset, so that nothing was added
 * @param visible whether the request waited until a snapshot contained the rows; only then does
 *     {@code rejected} include rows that were rejected while they were applied
 * @param warning the reason why the counts may be incomplete; normally null
 */
public record RowReceipt(
    long accepted,
    long rejected,
    List<RejectedRow> rejections,
    boolean duplicate,
    boolean visible,
    @Nullable String warning) {
  /**
   * A rejected row.
   *
   * @param row the row's number in the batch, from 1
   * @param reason an error code, a colon and the cause
   */
  public record RejectedRow(long row, String reason) {}
}
