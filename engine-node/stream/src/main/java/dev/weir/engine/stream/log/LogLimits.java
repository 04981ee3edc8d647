package dev.weir.engine.stream.log;

/**
 * The limits of table logs.
 *
 * @param backlogBytesMax a table refuses appends while more bytes wait to be applied
 * @param backlogRecordsMax likewise for records, each of which is one object
 * @param queuedBytesMax the batches of all tables that wait in one gateway to be stored
 */
public record LogLimits(long backlogBytesMax, long backlogRecordsMax, long queuedBytesMax) {
  public static final LogLimits DEFAULT = new LogLimits(1L << 30, 20_000, 128L << 20);

  public LogLimits withBacklogBytesMax(long bytes) {
    return new LogLimits(bytes, backlogRecordsMax, queuedBytesMax);
  }
}
