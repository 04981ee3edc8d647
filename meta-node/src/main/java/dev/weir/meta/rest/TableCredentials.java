package dev.weir.meta.rest;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.meta.catalog.TableLocations;
import dev.weir.storage.CredentialVendor;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.TableFolder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.ForbiddenException;
import org.apache.iceberg.rest.RESTUtil;
import org.apache.iceberg.rest.credentials.Credential;
import org.apache.iceberg.rest.credentials.ImmutableCredential;
import org.apache.iceberg.rest.responses.LoadTableResponse;
import org.apache.iceberg.util.LocationUtil;

/**
 * Vends credentials for the files of one table. Every request is authorized; only the call to the
 * store's token service is cached. Thread-safe.
 */
public final class TableCredentials {
  private static final String HEADER = "X-Iceberg-Access-Delegation";
  private static final String MECHANISM = "vended-credentials";
  private static final int CACHED_MAX = 4_000;

  /** Omits {@code stream/}, which holds unapplied and rejected rows. */
  private static final List<String> DIRECTORIES = List.of("data/", "metadata/");

  /** The metadata of open transactions. */
  private static final List<String> HIDDEN = List.of("metadata/" + Scopes.STAGING_FOLDER + "*");

  /** A replaced metadata file could point the table at the directory of another table. */
  private static final List<String> IMMUTABLE = List.of("*metadata.json*");

  private record Key(
      String tenant, String userId, String tableUuid, String location, boolean writable) {}

  private final ObjectStore store;

  /** A client receives at least three quarters of the lifetime, since some never refresh. */
  private final Cache<Key, CredentialVendor.Vended> issued =
      Caffeine.newBuilder()
          .maximumSize(CACHED_MAX)
          .expireAfter(
              Expiry.<Key, CredentialVendor.Vended>writing(
                  (_, vended) -> Duration.between(Instant.now(), vended.expiration()).dividedBy(4)))
          .build();

  public TableCredentials(ObjectStore store) {
    this.store = store;
  }

  boolean isEnabled() {
    return store.credentialVendor().isPresent();
  }

  /** Returns whether the client requests credentials and the store can issue them. */
  boolean isRequested(RestRequest request) {
    String mechanisms = request.header(HEADER);
    return isEnabled()
        && mechanisms != null
        && Stream.of(mechanisms.split(",", -1))
            .map(String::strip)
            .anyMatch(MECHANISM::equalsIgnoreCase);
  }

  /** Adds credentials to a response, also as configuration, where older clients expect them. */
  LoadTableResponse attach(RestCall call, TableIdentifier name, LoadTableResponse table) {
    Credential credential = vend(call, name, table.tableMetadata());
    return LoadTableResponse.builder()
        .withTableMetadata(table.tableMetadata())
        .addAllConfig(credential.config())
        .addConfig(
            "client.refresh-credentials-endpoint",
            "v1/namespaces/%s/tables/%s/credentials"
                .formatted(call.segments().get(1), RESTUtil.encodeString(name.name())))
        .addCredential(credential)
        .build();
  }

  /**
   * Returns credentials with the caller's access to a table, which may be only staged.
   *
   * @throws ForbiddenException if the files would reveal more than the caller may read
   */
  Credential vend(RestCall call, TableIdentifier name, TableMetadata table) {
    CredentialVendor vendor =
        store
            .credentialVendor()
            .orElseThrow(
                () ->
                    new UnsupportedOperationException(
                        "This warehouse vends no credentials: enable credentialVending on its bucket, or give the client its own"));
    authorize(call, name, table);
    Caller caller = call.request().caller();
    Key key =
        new Key(
            caller.tenant(),
            caller.id(),
            table.uuid(),
            LocationUtil.stripTrailingSlash(table.location()),
            call.authorizer().mayWriteFiles(name));
    requireStandardPaths(name, table, key.location());
    CredentialVendor.Vended vended = issued.getIfPresent(key);
    if (vended == null) {
      if (TableLocations.containsOther(
          call.context(), table.metadataFileLocation() == null ? null : name, key.location())) {
        throw new ForbiddenException(
            "The directory of table %s also holds another table or view: read it through SQL",
            name);
      }
      vended = issue(vendor, key, caller.principal());
      issued.put(key, vended);
      call.changes()
          .add(
              new CatalogChange(
                  "vend credentials",
                  "Table " + name + (key.writable() ? " (read and write)" : " (read)")));
    }
    return ImmutableCredential.builder().prefix(key.location()).config(vended.properties()).build();
  }

  /**
   * Returns whether credentials for a location would reach a table of which the catalog has no
   * record there, because it was moved, or dropped without a purge. Only metadata files indicate
   * such a table: a client writes all other files of a new table before it commits.
   */
  boolean wouldExposeFormerTable(RestCall call, String location) {
    if (!isEnabled() || TableLocations.containsOther(call.context(), null, location)) {
      return false;
    }
    String prefix = store.keyOf(LocationUtil.stripTrailingSlash(location)) + "/";
    List<ObjectInfo> page = List.of();
    try {
      do {
        page = store.list(prefix, page.isEmpty() ? "" : page.getLast().key(), store.pageSizeMax());
        if (page.stream().anyMatch(file -> file.key().endsWith(".metadata.json"))) {
          return true;
        }
      } while (page.size() == store.pageSizeMax());
      return false;
    } catch (IOException failure) {
      throw StorageFailures.toWeirException(StorageFailures.CATALOG_ACCESS, failure);
    }
  }

  private static void authorize(RestCall call, TableIdentifier name, TableMetadata table) {
    call.request().caller().requireNoViewer();
    call.request().caller().requireHistory();
    call.authorizer().require(Privilege.SELECT, name);
    call.authorizer().requireUnrestricted(name);
    if (!call.authorizer().has(Privilege.ALTER, name)
        && table.metadataFileLocation() != null
        && !call.context()
            .metadata()
            .listNarrowedSchemas(table.metadataFileLocation(), false)
            .isEmpty()) {
      throw new ForbiddenException(
          "The files of table %s may hold dropped columns, so credentials for them require the privilege ALTER: read it through SQL",
          name);
    }
  }

  private static void requireStandardPaths(
      TableIdentifier name, TableMetadata table, String location) {
    for (String path : TableLocations.customPaths(table)) {
      if (DIRECTORIES.stream()
          .noneMatch(directory -> TableFolder.contains(location + "/" + directory, path + "/"))) {
        throw new ForbiddenException(
            "Table %s writes to %s, but credentials cover only its directories data and metadata: read it through SQL",
            name, path);
      }
    }
  }

  private CredentialVendor.Vended issue(CredentialVendor vendor, Key key, String user) {
    List<String> included = DIRECTORIES.stream().map(directory -> directory + "*").toList();
    try {
      return vendor.vend(
          new CredentialVendor.Access(
              store.keyOf(key.location()), included, HIDDEN, key.writable(), IMMUTABLE),
          user);
    } catch (IOException failure) {
      throw withHint(StorageFailures.toWeirException("vending credentials", failure));
    } catch (WeirException refused) {
      throw withHint(refused);
    }
  }

  /** An Iceberg error response has no field for a hint. */
  private static WeirException withHint(WeirException failure) {
    return new WeirException(
        failure.code(), failure.getMessage() + ". " + failure.hint(), null, failure);
  }
}
