package dev.weir.meta.catalog;

import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;

/** Builds the exceptions for a name that is already used by a table or view. */
final class NameConflicts {
  private NameConflicts() {}

  /** Returns the exception for creating a table or view whose name is already in use. */
  static AlreadyExistsException onCreate(
      CatalogContext context, TableIdentifier name, boolean view) {
    boolean takenByView = isView(context, name);
    String same = takenByView == view ? "" : " with same name";
    return new AlreadyExistsException("%s%s already exists: %s", kind(takenByView), same, name);
  }

  /** Returns the exception for a rename whose target name is taken. */
  static AlreadyExistsException onRename(
      CatalogContext context, TableIdentifier from, TableIdentifier to) {
    return new AlreadyExistsException(
        "Cannot rename %s to %s. %s already exists", from, to, kind(isView(context, to)));
  }

  private static String kind(boolean view) {
    return view ? "View" : "Table";
  }

  private static boolean isView(CatalogContext context, TableIdentifier name) {
    Versioned<RelationRecord> found =
        context.log().read(view -> CatalogRecords.relation(view, context.tenant(), name));
    return found != null && found.value().getView();
  }
}
