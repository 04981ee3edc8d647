package dev.weir.engine.stream.bucket;

import dev.weir.storage.ObjectInfo;

/**
 * A file that is not loaded yet.
 *
 * @param retried whether an earlier version of the file was rejected
 */
record PendingFile(ObjectInfo object, boolean retried) {}
