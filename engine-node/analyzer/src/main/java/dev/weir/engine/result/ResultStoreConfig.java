package dev.weir.engine.result;

import java.nio.file.Path;

/**
 * The limits on the results that a node stores.
 *
 * @param directory directory for results that are not held in memory; emptied at startup
 * @param resultBytesMax maximum size of one result, in Arrow bytes
 * @param columnsMax maximum number of columns of one result
 * @param heapBytesPerResult results up to this size are held in memory
 * @param heapBytesTotal limit on all results in memory; the least recently used move to disk
 * @param diskBytesTotal limit on all results on disk; the least recently used expire
 * @param diskReserveBytes disk space that results must leave free
 * @param resultsMax maximum number of results; the least recently used expire
 * @param lifetimeMillis time without a read after which a result expires
 */
public record ResultStoreConfig(
    Path directory,
    long resultBytesMax,
    int columnsMax,
    long heapBytesPerResult,
    long heapBytesTotal,
    long diskBytesTotal,
    long diskReserveBytes,
    int resultsMax,
    long lifetimeMillis) {}
