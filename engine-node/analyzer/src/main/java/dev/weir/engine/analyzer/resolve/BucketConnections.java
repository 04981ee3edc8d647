package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.storage.ObjectStore;

/**
 * Gives a caller access to the files of Bucket connections. The stores are shared and need no
 * closing. Thread-safe.
 *
 * <p>Failures: PERMISSION_DENIED without the privilege or with a policy in the connection,
 * RESOURCE_NOT_FOUND, and INVALID_RESOURCE for a connection of another type.
 */
public interface BucketConnections {
  /** Returns a store that only reads. Requires READ FILES. */
  ObjectStore openForReading(Caller caller, String connection);

  /** Returns a store that creates objects, but replaces and deletes none. Requires WRITE FILES. */
  ObjectStore openForExport(Caller caller, String connection);
}
