package dev.weir.engine.write.commit;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.iceberg.catalog.TableIdentifier;

/** Finds the commit of an earlier execution of a background statement. Thread-safe. */
public final class ResubmittedWrites {
  private final CatalogProvider catalogs;
  private final TableAccess access;

  public ResubmittedWrites(CatalogProvider catalogs, TableAccess access) {
    this.catalogs = catalogs;
    this.access = access;
  }

  /**
   * Returns the statement's row count if it has already committed to {@code table}; empty if it has
   * not or has no write ID.
   *
   * @throws WeirException UNAVAILABLE if the table cannot be loaded
   */
  public OptionalLong findRows(TableIdentifier table, QueryContext context) {
    WriteId id = WriteId.of(context);
    if (id.value() == null) {
      return OptionalLong.empty();
    }
    Optional<TableIdentifier> name =
        access
            .find(table, context)
            .filter(relation -> relation.getKind() == RelationKind.TABLE)
            .map(TableAccess::identifier);
    return name.isEmpty()
        ? OptionalLong.empty()
        : id.findRows(VerifiedCommits.load(catalogs, name.get(), context).snapshots());
  }
}
