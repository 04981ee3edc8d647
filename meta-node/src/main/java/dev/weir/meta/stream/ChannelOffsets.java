package dev.weir.meta.stream;

import dev.weir.contracts.meta.v1.LogChannel;

/**
 * The offsets that a channel has accepted. Retaining more than the highest offset distinguishes a
 * repeated batch from a batch that a later one has overtaken, which must not be acknowledged.
 */
final class ChannelOffsets {
  /** Maximum number of ranges per channel. Consecutive offsets need only one. */
  static final int RANGES_MAX = 64;

  private ChannelOffsets() {}

  /** Returns the highest accepted offset, or -1 for a new channel. */
  static long last(LogChannel channel) {
    return channel.getAcceptedCount() == 0 ? -1 : channel.getAcceptedList().getLast().getLast();
  }

  static boolean contains(LogChannel channel, long offset) {
    return channel.getAcceptedList().stream()
        .anyMatch(range -> range.getFirst() <= offset && offset <= range.getLast());
  }

  /** Adds an offset that is higher than {@link #last}. */
  static LogChannel.Builder add(LogChannel channel, long offset) {
    LogChannel.Builder next = channel.toBuilder();
    int count = channel.getAcceptedCount();
    if (count > 0 && last(channel) == offset - 1) {
      return next.setAccepted(
          count - 1, channel.getAccepted(count - 1).toBuilder().setLast(offset));
    }
    next.addAccepted(LogChannel.Range.newBuilder().setFirst(offset).setLast(offset));
    return count < RANGES_MAX ? next : next.removeAccepted(0);
  }
}
