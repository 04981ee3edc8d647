package dev.weir.engine.federation.bucket;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.engine.analyzer.resolve.BucketConnections;
import dev.weir.engine.analyzer.resolve.ConnectionAccess;
import dev.weir.engine.analyzer.resolve.RelationSource;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.storage.ObjectStore;

/** Opens the stores of stored connections after checking the caller's privilege. Thread-safe. */
public record AuthorizedBuckets(
    RelationSource relations, ConnectionStore connections, ConnectionBuckets buckets)
    implements BucketConnections {
  @Override
  public ObjectStore openForReading(Caller caller, String connection) {
    return buckets.open(authorize(caller, connection, Privilege.READ_FILES));
  }

  @Override
  public ObjectStore openForExport(Caller caller, String connection) {
    return buckets.openForExport(authorize(caller, connection, Privilege.WRITE_FILES));
  }

  private ConnectionSettings authorize(Caller caller, String connection, Privilege privilege) {
    ConnectionAccess.require(relations, caller, connection, privilege);
    return connections.require(connection);
  }
}
