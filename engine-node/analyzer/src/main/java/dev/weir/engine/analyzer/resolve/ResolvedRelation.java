package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.metadata.ColumnTypeHistory;
import dev.weir.engine.analyzer.metadata.SchemaDigests;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.types.ColumnTypes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** A table or view as resolved for one statement. Immutable. */
public sealed interface ResolvedRelation {

  /** Returns the name as spelled in the catalog. */
  RelationName name();

  /** Returns the caller's privileges, row filters and column masks on the relation. */
  Policy policy();

  /**
   * Returns which snapshot of the table to read. For a view, the selection applies to its
   * underlying tables.
   */
  Pin pin();

  /**
   * Returns a version string for this table or view. It changes whenever a query on the relation
   * could return a different result.
   */
  String version();

  /** Returns the column names, in order. */
  List<String> columns();

  /** A relation that has its own rows and typed columns: an Iceberg table or an external table. */
  sealed interface ResolvedSource extends ResolvedRelation {

    /** Returns the relation's schema. */
    Schema schema();

    @Override
    default List<String> columns() {
      return schema().columns().stream().map(NestedField::name).toList();
    }
  }

  /**
   * An Iceberg table at one snapshot.
   *
   * @param metadata the table's current metadata, even when an older snapshot is read
   * @param schema the snapshot's schema
   * @param snapshot null if the table has never had a snapshot
   * @param foreign null for a table of Weir's own catalog
   */
  record ResolvedTable(
      RelationName name,
      Policy policy,
      Pin pin,
      TableMetadata metadata,
      Schema schema,
      @Nullable Snapshot snapshot,
      @Nullable ForeignTable foreign)
      implements ResolvedSource {

    /** Creates a table of Weir's own catalog. */
    public ResolvedTable(
        RelationName name,
        Policy policy,
        Pin pin,
        TableMetadata metadata,
        Schema schema,
        @Nullable Snapshot snapshot) {
      this(name, policy, pin, metadata, schema, snapshot, null);
    }

    ResolvedTable withForeign(ForeignTable state) {
      return new ResolvedTable(name, policy, pin, metadata, schema, snapshot, state);
    }

    @Override
    public String version() {
      Map<String, String> types = types().properties();
      // The schema ID is not enough: different transactions can stage different schemas under it.
      return metadata.uuid()
          + ':'
          + (snapshot == null ? "none" : snapshot.snapshotId())
          + ':'
          + SchemaDigests.of(schema)
          + (types.isEmpty() ? "" : types);
    }

    /** Returns the logical types that the columns have in the snapshot. */
    public ColumnTypes types() {
      return snapshot == null
              || (snapshot.equals(metadata.currentSnapshot())
                  && !MetadataFiles.mayHaveLaterDefinition(metadata))
          ? ColumnTypes.of(schema, metadata.properties())
          : ColumnTypeHistory.at(snapshot, schema, metadata.properties());
    }
  }

  /**
   * A table of an external database. It has no snapshots and is read in its current state.
   *
   * <p>The catalog stores it as a view with the property {@link #CONNECTION}, in a child namespace
   * of the connection's namespace. The remote table is identified by the view's name alone, so a
   * user who can edit the view's properties cannot redirect it to another table.
   *
   * @param properties the catalog view's properties
   * @param metadataLocation the catalog view's metadata location
   */
  record ResolvedExternalTable(
      RelationName name,
      Policy policy,
      Pin pin,
      Schema schema,
      Map<String, String> properties,
      String metadataLocation)
      implements ResolvedSource {
    /** The view property that marks an external table. */
    public static final String CONNECTION = "weir.connection";

    /** The view property that lists the columns' types in the external database, one per line. */
    public static final String TYPES = "weir.connection.types";

    /** Prefix of the properties that map a renamed column to its name in the database. */
    public static final String COLUMN = "weir.connection.column.";

    @Override
    public String version() {
      return metadataLocation;
    }

    /** Returns the columns' type names in the external database, if known. */
    public List<String> externalTypes() {
      return properties.getOrDefault(TYPES, "").lines().toList();
    }

    /** Returns a column's name in the external database. */
    public String externalName(NestedField column) {
      String original = properties.get(COLUMN + column.name());
      // Accept the stored original name only if the column's name was derived from it. Any user
      // with write access to the catalog can set the property, and could otherwise redirect reads
      // to another column.
      boolean renamed =
          original != null && column.name().matches(Pattern.quote(original) + "_+\\d+");
      return renamed ? original : column.name();
    }

    /** Returns the name of the connection. */
    public String connection() {
      return name.namespace().substring(0, dot());
    }

    /** Returns the table's schema name in the external database. */
    public String externalSchema() {
      return name.namespace().substring(dot() + 1);
    }

    private int dot() {
      return Math.max(0, name.namespace().indexOf('.'));
    }
  }

  /**
   * A view.
   *
   * @param definition the view's parsed definition
   * @param authors the sorted IDs of the users who limit what the view's query reads
   */
  record ResolvedView(
      RelationName name, Policy policy, Pin pin, ViewDefinition definition, List<String> authors)
      implements ResolvedRelation {
    @Override
    public String version() {
      return definition.metadataLocation();
    }

    @Override
    public List<String> columns() {
      return definition.columns();
    }
  }

  /**
   * A view of {@code information_schema} or {@code pg_catalog}.
   *
   * @param rows the underlying data; see {@link SchemaRows}
   */
  record ResolvedSchemaView(RelationName name, Pin pin, String rows, String version)
      implements ResolvedRelation {
    /**
     * No restrictions are needed, because the rows already contain only objects visible to the
     * caller.
     */
    private static final Policy UNRESTRICTED = Policy.newBuilder().setHash("everything").build();

    @Override
    public Policy policy() {
      return UNRESTRICTED;
    }

    static ResolvedSchemaView of(String rows) {
      String version = UUID.nameUUIDFromBytes(rows.getBytes(StandardCharsets.UTF_8)).toString();
      return new ResolvedSchemaView(new RelationName("", ""), Pin.NOW, rows, version);
    }

    ResolvedSchemaView named(RelationName relation, Pin state) {
      return new ResolvedSchemaView(relation, state, rows, version);
    }

    /** Returns an empty list: only DuckDB knows the columns, and they never change. */
    @Override
    public List<String> columns() {
      return List.of();
    }
  }
}
