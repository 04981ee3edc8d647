package dev.weir.contracts.meta;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** The limits of table logs that gateways and meta share. */
public final class StreamLimits {
  /** Maximum number of channels of one table, across all principals. */
  public static final int CHANNELS_MAX = 1_000;

  /** A channel that has been idle for this long gives way to a new one at the limit. */
  public static final Duration CHANNEL_RETENTION = Duration.ofDays(30);

  /** Maximum number of records that one call reads or trims. */
  public static final int RECORDS_PER_CALL_MAX = 1_000;

  private static final int CHANNEL_NAME_LENGTH_MAX = 128;

  private StreamLimits() {}

  /**
   * Validates a channel's name and an offset.
   *
   * @throws WeirException BAD_REQUEST
   */
  public static void requireValidChannel(String name, long offset) {
    if (name.isEmpty()
        || name.length() > CHANNEL_NAME_LENGTH_MAX
        || name.chars().anyMatch(Character::isISOControl)
        || !StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a channel name must have 1 to " + CHANNEL_NAME_LENGTH_MAX + " printable characters",
          "Choose another channel name.");
    }
    if (offset < 0) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the offset " + offset + " is negative",
          "Number the batches of a channel from 0 or higher.");
    }
  }
}
