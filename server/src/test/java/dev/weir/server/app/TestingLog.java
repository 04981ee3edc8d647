package dev.weir.server.app;

import dev.weir.engine.stream.StreamServices;
import dev.weir.engine.stream.log.StreamLog;
import dev.weir.engine.write.segment.JsonRowDecoder;
import dev.weir.engine.write.segment.Operation;
import dev.weir.engine.write.segment.Segment;
import dev.weir.engine.write.segment.SegmentBuilder;
import dev.weir.engine.write.segment.SegmentSchema;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.TableIdentifier;

/** Streams JSON rows into one table through one gateway's log. */
record TestingLog(StreamLog log, StreamLog.Target target, SegmentSchema schema) {
  static TestingLog of(StreamServices gateway, Catalog catalog, String table) {
    TableIdentifier name = TableIdentifier.of("default", table);
    Table loaded = catalog.loadTable(name);
    return new TestingLog(
        gateway.log(), StreamLog.Target.of(name, loaded), SegmentSchema.of(loaded));
  }

  /** Appends rows without a channel. Single quotes stand for double quotes. */
  StreamLog.Receipt append(String... rows) throws InterruptedException {
    return log.append(target, segment(rows), null);
  }

  StreamLog.Receipt append(String channel, long offset, String... rows)
      throws InterruptedException {
    return log.append(target, segment(rows), new StreamLog.ChannelOffset("admin", channel, offset));
  }

  Optional<StreamLog.Rejections> awaitVisible(StreamLog.Receipt receipt)
      throws InterruptedException {
    return log.awaitVisible(target, receipt, Duration.ofMinutes(2));
  }

  private Segment segment(String... rows) {
    try (SegmentBuilder builder = new SegmentBuilder(schema, "test")) {
      byte[] lines = String.join("\n", rows).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
      new JsonRowDecoder(builder).addLines(lines, Operation.UPSERT);
      return builder.build();
    }
  }

  /** Waits until the condition holds, relying on the test's own timeout. */
  static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }
}
