package dev.weir.engine.stream.log;

import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.contracts.meta.v1.LogSegment;
import dev.weir.contracts.meta.v1.SegmentRejections;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.segment.SegmentRef;
import dev.weir.engine.write.segment.SegmentStore;
import java.util.ArrayList;
import java.util.List;

/**
 * The consecutive records of a log that one commit applies.
 *
 * @param records never empty
 */
record LogSlice(List<LogRecord> records) {
  /** Bounds the memory and the duration of one commit. A single record may be larger. */
  static final long BYTES_MAX = 128L << 20;

  /** Bounds the size of the message that carries the slice to a compute node. */
  private static final int SEGMENTS_MAX = 4_000;

  private static final int REASON_LENGTH_MAX = 500;

  /** Takes as many of the first records as the limits allow, and at least one. */
  static LogSlice first(List<LogRecord> backlog) {
    long bytes = 0;
    int segments = 0;
    int count = 0;
    for (LogRecord record : backlog) {
      bytes += record.getSegmentsList().stream().mapToLong(LogSegment::getBytes).sum();
      segments += record.getSegmentsCount();
      if (count > 0 && (bytes > BYTES_MAX || segments > SEGMENTS_MAX)) {
        break;
      }
      count++;
    }
    return new LogSlice(backlog.subList(0, count));
  }

  long firstSequence() {
    return records.getFirst().getPosition().getSequence();
  }

  long lastSequence() {
    return records.getLast().getPosition().getSequence();
  }

  List<SegmentRef> segments(String tableLocation) {
    List<SegmentRef> refs = new ArrayList<>();
    for (LogRecord record : records) {
      for (LogSegment segment : record.getSegmentsList()) {
        refs.add(
            new SegmentRef(
                SegmentStore.directory(tableLocation) + record.getFile(),
                segment.getOffset(),
                segment.getBytes(),
                segment.getRows(),
                segment.getSchemaId(),
                segment.hasRowFilter() ? segment.getRowFilter() : null));
      }
    }
    return refs;
  }

  /** Attributes the rejections of the slice's commit to their batches. */
  List<SegmentRejections> rejections(AppliedChanges applied) {
    List<SegmentRejections.Builder> segments = new ArrayList<>();
    for (LogRecord record : records) {
      for (LogSegment segment : record.getSegmentsList()) {
        segments.add(
            SegmentRejections.newBuilder()
                .setSequence(record.getPosition().getSequence())
                .setOffset(segment.getOffset())
                .setCount(applied.rejectedBySegment().get(segments.size())));
      }
    }
    for (AppliedChanges.Rejection rejection : applied.rejections()) {
      String reason = rejection.reason();
      segments
          .get(rejection.segment())
          .addRowsBuilder()
          .setRow(Math.toIntExact(rejection.row() + 1))
          .setReason(Excerpts.of(reason, REASON_LENGTH_MAX));
    }
    return segments.stream()
        .filter(segment -> segment.getCount() > 0)
        .map(SegmentRejections.Builder::build)
        .toList();
  }
}
