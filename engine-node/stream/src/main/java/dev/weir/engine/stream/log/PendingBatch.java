package dev.weir.engine.stream.log;

import dev.weir.engine.write.segment.Segment;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A batch whose sender waits for its receipt. */
record PendingBatch(
    StreamLog.Target table,
    Segment segment,
    StreamLog.@Nullable ChannelOffset offset,
    CompletableFuture<StreamLog.Receipt> receipt) {
  PendingBatch(StreamLog.Target table, Segment segment, StreamLog.@Nullable ChannelOffset offset) {
    this(table, segment, offset, new CompletableFuture<>());
  }
}
