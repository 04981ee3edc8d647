package dev.weir.web.catalog;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.web.api.catalog.ColumnDescription;
import dev.weir.web.api.catalog.DescriptionRequest;
import dev.weir.web.api.catalog.RelationType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.catalog.ViewCatalog;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.exceptions.NoSuchViewException;
import org.apache.iceberg.exceptions.RESTException;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.UpdateViewProperties;
import org.apache.iceberg.view.View;
import org.jspecify.annotations.Nullable;

/**
 * Writes descriptions, owners and tags to the Iceberg metadata of a table or view in one commit, so
 * that other tools can read them. Only the specified fields are written, so concurrent changes to
 * different fields are all preserved. Thread-safe.
 */
final class DescriptionWriter {
  private static final RetryPolicy<Object> CONFLICTS = Retries.on(CommitFailedException.class, 20);

  private final CatalogAccess access;

  DescriptionWriter(CatalogAccess access) {
    this.access = access;
  }

  /**
   * Commits the changes.
   *
   * @param relation a relation that the caller may alter
   * @param request an already validated request
   * @throws WeirException COLUMN_NOT_FOUND; BAD_REQUEST for a description managed by a Table
   *     resource or for columns of a view; TABLE_NOT_FOUND if the relation was dropped;
   *     COMMIT_CONFLICT
   */
  void write(VisibleRelation relation, DescriptionRequest request) {
    TableIdentifier name = relation.identifier();
    try {
      if (relation.type() == RelationType.VIEW) {
        Retries.run(CONFLICTS, () -> writeView(access.open(), name, request));
      } else {
        Retries.run(CONFLICTS, () -> writeTable(access.open().loadTable(name), request));
      }
    } catch (CommitFailedException e) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          "Could not update " + name + " because of repeated concurrent changes.",
          "Nothing was written; try again.",
          e);
    } catch (RuntimeException e) {
      throw failure(name, e);
    }
  }

  private static void writeTable(Table table, DescriptionRequest request) {
    Map<String, String> current = table.properties();
    Map<String, String> properties = relationProperties(current, request);
    Map<String, String> docs = new HashMap<>();
    Objects.requireNonNullElse(request.columns(), Map.<String, ColumnDescription>of())
        .forEach(
            (columnName, description) -> {
              Types.NestedField column = new RelationMetadata(table, null).findColumn(columnName);
              String doc = description.doc();
              if (doc != null && !doc.equals(Objects.requireNonNullElse(column.doc(), ""))) {
                requireUnmanaged(current, column.fieldId(), "column " + column.name());
                docs.put(column.name(), doc);
              }
              putTags(
                  properties,
                  DescriptionProperties.columnTagsKey(column.fieldId()),
                  description.tags());
            });
    Transaction change = table.newTransaction();
    if (!docs.isEmpty()) {
      UpdateSchema schema = change.updateSchema();
      docs.forEach((column, doc) -> schema.updateColumnDoc(column, doc.isEmpty() ? null : doc));
      schema.commit();
    }
    if (!properties.isEmpty()) {
      UpdateProperties update = change.updateProperties();
      put(properties, update::set, update::remove);
      update.commit();
    }
    change.commitTransaction();
  }

  private static void writeView(Catalog catalog, TableIdentifier name, DescriptionRequest request) {
    if (request.columns() != null && !request.columns().isEmpty()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          name + " is a view, and view columns cannot have descriptions.",
          "Describe the view, or the columns of the tables that it reads.");
    }
    if (!(catalog instanceof ViewCatalog views)) {
      throw new NoSuchViewException("the catalog does not support views: %s", name);
    }
    View view = views.loadView(name);
    UpdateViewProperties update = view.updateProperties();
    put(relationProperties(view.properties(), request), update::set, update::remove);
    update.commit();
  }

  private static void put(
      Map<String, String> properties, BiConsumer<String, String> set, Consumer<String> remove) {
    properties.forEach(
        (key, value) -> {
          if (value.isEmpty()) {
            remove.accept(key);
          } else {
            set.accept(key, value);
          }
        });
  }

  /**
   * Returns the property changes for the table or view itself. An empty value removes the property.
   */
  private static Map<String, String> relationProperties(
      Map<String, String> current, DescriptionRequest request) {
    Map<String, String> properties = new HashMap<>();
    String doc = request.doc();
    if (doc != null && !doc.equals(current.getOrDefault(DescriptionProperties.DOC, ""))) {
      requireUnmanaged(current, DescriptionProperties.TABLE, "the table");
      properties.put(DescriptionProperties.DOC, doc);
    }
    if (request.owner() != null) {
      properties.put(DescriptionProperties.OWNER, request.owner().strip());
    }
    putTags(properties, DescriptionProperties.TAGS, request.tags());
    return properties;
  }

  private static void putTags(
      Map<String, String> properties, String key, @Nullable List<String> tags) {
    if (tags != null) {
      properties.put(key, String.join(",", tags));
    }
  }

  /**
   * Rejects edits to a description managed by a Table resource, because reconciliation would revert
   * them.
   */
  private static void requireUnmanaged(Map<String, String> current, int id, String subject) {
    if (DescriptionProperties.isDocManaged(current, id)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The description of "
              + subject
              + " is managed by a Table resource, which would revert this change.",
          "Edit the Table resource in its YAML file, in Git or with kubectl.");
    }
  }

  private static RuntimeException failure(TableIdentifier name, RuntimeException failure) {
    return switch (failure) {
      case WeirException known -> known;
      case NoSuchTableException missing -> notFound(name, missing);
      case NoSuchViewException missing -> notFound(name, missing);
      case CommitStateUnknownException unknown ->
          new WeirException(
              ErrorCode.COMMIT_STATE_UNKNOWN,
              "The catalog did not confirm whether the changes to " + name + " were written.",
              "Reload the table to check whether the changes were applied.",
              unknown);
      case RESTException unavailable ->
          new WeirException(
              ErrorCode.UNAVAILABLE,
              "The catalog could not write the changes to "
                  + name
                  + ": "
                  + unavailable.getMessage(),
              "Try again.",
              unavailable);
      // An in-process catalog wraps Weir's own errors, such as a full disk, so unwrap them.
      default -> failure.getCause() instanceof WeirException known ? known : failure;
    };
  }

  private static WeirException notFound(TableIdentifier name, RuntimeException cause) {
    return new WeirException(
        ErrorCode.TABLE_NOT_FOUND,
        "The table or view '" + name + "' no longer exists.",
        null,
        cause);
  }
}
