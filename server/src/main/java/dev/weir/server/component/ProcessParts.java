package dev.weir.server.component;

import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.Authenticator;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.FileUploads;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.storage.ObjectStore;
import dev.weir.web.catalog.CatalogAccess;
import java.util.List;

/**
 * The components as this process reaches them: directly if it has started them, otherwise through a
 * client. Thread-safe.
 */
public interface ProcessParts extends AutoCloseable {

  /** The identity of Weir's own work. */
  Caller SERVICE = new Caller("default", "admin", "Weir", List.of(), true);

  /** The meta service. */
  MetaServiceBlockingStub meta();

  /** Identifies callers by their tokens. */
  default Authenticator authenticator() {
    return new MetaAuthenticator(meta());
  }

  /** Runs queries. */
  QueryGateway gateway();

  /** Loads files. */
  FileUploads uploads();

  /** The Iceberg REST endpoint. */
  IcebergRestRouter icebergRest();

  /** The catalog with the permissions of the service. */
  CatalogAccess catalog();

  /** The object store. */
  ObjectStore store();

  /** The metadata DB and the services over it. */
  MetadataComponent metadata();

  /**
   * Whether others are served while meta does not answer: they are told what is wrong, which they
   * are not by a process that load balancers leave out.
   */
  default boolean servesWithoutMeta() {
    return false;
  }

  /** One entry a part; each is asked just now. Never fails. */
  List<PartStatus> check();

  @Override
  void close();
}
