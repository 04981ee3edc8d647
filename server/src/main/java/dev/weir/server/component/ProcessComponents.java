package dev.weir.server.component;

import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.contracts.upload.FileUploads;
import dev.weir.engine.trino.access.TrinoEndpoint;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.storage.ObjectStore;
import dev.weir.web.catalog.CatalogAccess;
import java.util.List;

/**
 * Provides access to Weir's components: directly if they run in this process, otherwise through a
 * client. Thread-safe.
 */
public interface ProcessComponents extends AutoCloseable {

  /** The caller identity for Weir's internal operations. */
  Caller SERVICE = Caller.service("default");

  MetaServiceBlockingStub meta();

  /** Returns the authenticator that identifies callers by their tokens. */
  default Authenticator authenticator() {
    return new MetaAuthenticator(meta());
  }

  QueryGateway gateway();

  FileUploads uploads();

  RowStreams rows();

  /** Returns the router of the Iceberg REST endpoint. */
  IcebergRestRouter icebergRest();

  /** Returns the endpoint that Trino calls, which is created on first use. */
  TrinoEndpoint trinoEndpoint();

  /** Returns the catalog, accessed with the privileges of the service identity. */
  CatalogAccess catalog();

  ObjectStore store();

  SharedCache cache();

  /** Returns the metadata DB and the services built on it. */
  MetadataComponent metadata();

  /**
   * Returns whether this process reports ready while the meta service is unavailable. Staying ready
   * keeps it behind the load balancer, so that clients get an error that names the cause.
   */
  default boolean servesWithoutMeta() {
    return false;
  }

  /** Checks each component now and returns one status per component. Never throws. */
  List<ComponentStatus> check();

  @Override
  void close();
}
