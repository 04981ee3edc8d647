package dev.weir.contracts.rows;

import org.jspecify.annotations.Nullable;

/**
 * The progress of a channel, which is one user's sequence of batches for one table.
 *
 * @param offset the offset of the last durable batch; null if there is none
 * @param visible whether all of the channel's batches have been applied
 */
public record ChannelStatus(String channel, @Nullable Long offset, boolean visible) {}
