package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.RoleExpiry;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.contracts.meta.v1.ListDroppedTablesRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.write.table.TableAccess;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;

/** Reads tables and users for the refresh of dynamic tables, with all privileges. Thread-safe. */
final class CatalogReader {
  private static final long METADATA_BYTES_MAX = 40L << 20;

  private final MetaServiceCalls meta;
  private final Caller service;
  private final IcebergMetadataCache metadata;

  CatalogReader(MetaServiceCalls meta, Caller service, FileIO io) {
    this.meta = meta;
    this.service = service;
    this.metadata = new IcebergMetadataCache(io, METADATA_BYTES_MAX);
  }

  /** Returns those of the tables that exist, by qualified name, from one state of the catalog. */
  Map<String, TableMetadata> load(Collection<TableIdentifier> names) {
    ResolveRequest.Builder request = Scopes.resolve(service);
    names.forEach(name -> request.addNames(TableAccess.toProto(name)));
    Map<String, TableMetadata> tables = new HashMap<>();
    for (Relation relation : meta.call(stub -> stub.resolve(request.build())).getRelationsList()) {
      if (relation.getKind() == RelationKind.TABLE) {
        tables.put(TableAccess.identifier(relation).toString(), metadataOf(relation));
      }
    }
    return tables;
  }

  Optional<TableMetadata> find(TableIdentifier name) {
    return Optional.ofNullable(load(List.of(name)).get(name.toString()));
  }

  TableMetadata metadataOf(Relation table) {
    return metadata.table(table.getMetadataLocation());
  }

  /** Returns the present name of the table with this UUID. */
  Optional<TableIdentifier> findName(String uuid) {
    return new TableAccess(meta)
        .list(service, null).getRelationsList().stream()
            .filter(relation -> relation.getUuid().equals(uuid))
            .map(TableAccess::identifier)
            .findFirst();
  }

  /** Returns whether a table was dropped and can still be undropped. */
  boolean isRetained(TableIdentifier name, String uuid) {
    ListDroppedTablesRequest request =
        ListDroppedTablesRequest.newBuilder()
            .setTenant(service.tenant())
            .setName(TableAccess.toProto(name))
            .build();
    return meta.call(stub -> stub.listDroppedTables(request)).getTablesList().stream()
        .anyMatch(dropped -> dropped.getUuid().equals(uuid));
  }

  /** Returns a warning if the refreshes of a user's tables depend on a sign-in. */
  Optional<String> findScheduleWarning(Caller user) {
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder()
            .setTenant(user.tenant())
            .setName(user.principal())
            .build();
    return meta.call(stub -> stub.listPrincipals(request)).getPrincipalsList().stream()
        .findFirst()
        .flatMap(RoleExpiry::findWarning);
  }

  /**
   * Returns an author with the roles that the user has now.
   *
   * @throws WeirException PERMISSION_DENIED if the user was dropped
   */
  Caller loadAuthor(DynamicTableDefinition.Author author) {
    TeamDirectory teams = new TeamDirectory(meta);
    teams.requireActive(service.tenant(), author.id(), "table");
    author.limitedBy().forEach(limit -> teams.requireActive(service.tenant(), limit, "table"));
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder()
            .setTenant(service.tenant())
            .setName(author.name())
            .build();
    Principal stored =
        meta.call(stub -> stub.listPrincipals(request)).getPrincipalsList().stream()
            .filter(each -> each.getId().equals(author.id()))
            .findFirst()
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.PERMISSION_DENIED,
                        "the user "
                            + author.name()
                            + ", who defined the dynamic table, no longer exists",
                        "Review the query with SHOW CREATE TABLE, then take the table over with CREATE OR REPLACE DYNAMIC TABLE."));
    RoleExpiry.requireCurrent(stored);
    boolean admin = stored.getAdmin() && author.limitedBy().isEmpty();
    return Caller.of(stored.toBuilder().setAdmin(admin).build())
        .withLimits(author.limitedBy())
        .asUnattended();
  }
}
