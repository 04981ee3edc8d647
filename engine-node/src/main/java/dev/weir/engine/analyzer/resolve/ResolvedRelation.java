package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.meta.v1.Policy;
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

/** A relation as one statement reads it. Immutable. */
public sealed interface ResolvedRelation {

  /** As the catalog spells it. */
  RelationName name();

  /** What the caller may see of it. */
  Policy policy();

  /** Which state of it, or of what is behind it, is read. */
  Pin pin();

  /** Changes whenever an answer that reads the relation may change. */
  String version();

  /** Names of its columns, in their order. */
  List<String> columns();

  /** A relation with rows of its own, whose columns have types. */
  sealed interface ResolvedSource extends ResolvedRelation {

    /** Its columns. */
    Schema schema();

    @Override
    default List<String> columns() {
      return schema().columns().stream().map(NestedField::name).toList();
    }
  }

  /**
   * A table at one snapshot.
   *
   * @param metadata as of now, whatever the pin
   * @param schema of that snapshot
   * @param snapshot null for a table that never had one
   */
  record ResolvedTable(
      RelationName name,
      Policy policy,
      Pin pin,
      TableMetadata metadata,
      Schema schema,
      @Nullable Snapshot snapshot)
      implements ResolvedSource {
    @Override
    public String version() {
      return metadata.uuid()
          + ':'
          + (snapshot == null ? "none" : snapshot.snapshotId())
          + ':'
          + schema.schemaId();
    }
  }

  /**
   * A table of a database outside, as it is when it is read: it has no snapshots. In the catalog it
   * is a view with the property {@link #CONNECTION}, in a namespace below that of its connection.
   * Its name alone says which table it is, so whoever may write to the catalog cannot make it lead
   * to another one.
   *
   * @param properties of the view
   * @param metadataLocation of the view
   */
  record ResolvedOutsideTable(
      RelationName name,
      Policy policy,
      Pin pin,
      Schema schema,
      Map<String, String> properties,
      String metadataLocation)
      implements ResolvedSource {
    /** The property of a view that says it is such a table. */
    public static final String CONNECTION = "weir.connection";

    /** The property with the types of its columns there, one a line. */
    public static final String TYPES = "weir.connection.types";

    /** Prefix of the properties that map a renamed column to its name in the database. */
    public static final String COLUMN = "weir.connection.column.";

    @Override
    public String version() {
      return metadataLocation;
    }

    /** The types of its columns as the database names them, as far as they are known. */
    public List<String> outsideTypes() {
      return properties.getOrDefault(TYPES, "").lines().toList();
    }

    /** The name of a column in the database. */
    public String outsideName(NestedField column) {
      String original = properties.get(COLUMN + column.name());
      // Anyone who may write to the catalog can set the property: it must not reach other columns.
      boolean renamed =
          original != null && column.name().matches(Pattern.quote(original) + "_+\\d+");
      return renamed ? original : column.name();
    }

    /** Name of the connection. */
    public String connection() {
      return name.namespace().substring(0, dot());
    }

    /** The schema that the table is in there. */
    public String outsideSchema() {
      return name.namespace().substring(dot() + 1);
    }

    private int dot() {
      return Math.max(0, name.namespace().indexOf('.'));
    }
  }

  /**
   * A view.
   *
   * @param definition what it says
   */
  record ResolvedView(RelationName name, Policy policy, Pin pin, ViewDefinition definition)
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
   * @param rows what it is made of, see {@link SchemaRows}
   */
  record ResolvedSchemaView(RelationName name, Pin pin, String rows, String version)
      implements ResolvedRelation {
    /** The rows are already what the caller may see. */
    private static final Policy EVERYTHING = Policy.newBuilder().setHash("everything").build();

    @Override
    public Policy policy() {
      return EVERYTHING;
    }

    static ResolvedSchemaView of(String rows) {
      String version = UUID.nameUUIDFromBytes(rows.getBytes(StandardCharsets.UTF_8)).toString();
      return new ResolvedSchemaView(new RelationName("", ""), Pin.NOW, rows, version);
    }

    ResolvedSchemaView named(RelationName relation, Pin state) {
      return new ResolvedSchemaView(relation, state, rows, version);
    }

    /** Not known here: the SQL engine has them, and they never change. */
    @Override
    public List<String> columns() {
      return List.of();
    }
  }
}
