package dev.weir.engine.protocol.flight;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.parse.LikePattern;
import dev.weir.types.ArrowTypeMapping;
import java.io.ByteArrayOutputStream;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.arrow.flight.FlightDescriptor;
import org.apache.arrow.flight.FlightEndpoint;
import org.apache.arrow.flight.FlightInfo;
import org.apache.arrow.flight.Ticket;
import org.apache.arrow.flight.sql.FlightSqlColumnMetadata;
import org.apache.arrow.flight.sql.FlightSqlProducer.Schemas;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetDbSchemas;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetPrimaryKeys;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetTables;
import org.apache.arrow.vector.ipc.WriteChannel;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Serves the Flight SQL metadata calls. Exposes a single catalog, with namespaces as schemas that
 * contain tables and views.
 */
final class FlightMetadataCalls {
  /** Name of the only catalog, as used in fully qualified names. */
  static final String CATALOG = "weir";

  private final RelationCatalog catalog;

  FlightMetadataCalls(RelationCatalog catalog) {
    this.catalog = catalog;
  }

  /** Returns the FlightInfo of a metadata call, whose ticket is the serialized command itself. */
  static FlightInfo info(Message command, FlightDescriptor descriptor, Schema schema) {
    Ticket ticket = new Ticket(Any.pack(command).toByteArray());
    return new FlightInfo(schema, descriptor, List.of(new FlightEndpoint(ticket)), -1, -1);
  }

  static MetadataRows catalogs() {
    MetadataRows rows = new MetadataRows(Schemas.GET_CATALOGS_SCHEMA);
    rows.add(CATALOG);
    return rows;
  }

  static MetadataRows tableTypes() {
    MetadataRows rows = new MetadataRows(Schemas.GET_TABLE_TYPES_SCHEMA);
    rows.add(CatalogRelation.TABLE);
    rows.add(CatalogRelation.VIEW);
    return rows;
  }

  MetadataRows schemas(CommandGetDbSchemas call, Caller caller) {
    MetadataRows rows = new MetadataRows(Schemas.GET_SCHEMAS_SCHEMA);
    Predicate<String> schemaFilter =
        call.hasDbSchemaFilterPattern()
            ? LikePattern.of(call.getDbSchemaFilterPattern())
            : name -> true;
    if (matchesCatalog(call.hasCatalog(), call.getCatalog())) {
      catalog.namespaces(caller).stream()
          .filter(schemaFilter)
          .forEach(namespace -> rows.add(CATALOG, namespace));
    }
    return rows;
  }

  MetadataRows tables(CommandGetTables call, Caller caller) {
    boolean withSchema = call.getIncludeSchema();
    MetadataRows rows =
        new MetadataRows(
            withSchema ? Schemas.GET_TABLES_SCHEMA : Schemas.GET_TABLES_SCHEMA_NO_SCHEMA);
    if (!matchesCatalog(call.hasCatalog(), call.getCatalog())) {
      return rows;
    }
    for (CatalogRelation relation : matching(call, caller)) {
      if (withSchema) {
        byte[] schema = serialize(schemaOf(relation));
        rows.add(CATALOG, relation.namespace(), relation.name(), relation.type(), schema);
      } else {
        rows.add(CATALOG, relation.namespace(), relation.name(), relation.type());
      }
    }
    return rows;
  }

  MetadataRows primaryKeys(CommandGetPrimaryKeys call, Caller caller) {
    MetadataRows rows = new MetadataRows(Schemas.GET_PRIMARY_KEYS_SCHEMA);
    if (!matchesCatalog(call.hasCatalog(), call.getCatalog())) {
      return rows;
    }
    for (CatalogRelation relation : catalog.relations(caller)) {
      boolean inSchema = !call.hasDbSchema() || relation.namespace().equals(call.getDbSchema());
      if (inSchema && relation.name().equals(call.getTable())) {
        List<String> columns = relation.primaryKey().get();
        for (int i = 0; i < columns.size(); i++) {
          rows.add(CATALOG, relation.namespace(), relation.name(), columns.get(i), i + 1, null);
        }
      }
    }
    return rows;
  }

  private List<CatalogRelation> matching(CommandGetTables call, Caller caller) {
    Predicate<String> namespace =
        call.hasDbSchemaFilterPattern()
            ? LikePattern.of(call.getDbSchemaFilterPattern())
            : name -> true;
    Predicate<String> table =
        call.hasTableNameFilterPattern()
            ? LikePattern.of(call.getTableNameFilterPattern())
            : name -> true;
    Set<String> types = Set.copyOf(call.getTableTypesList());
    return catalog.relations(caller).stream()
        .filter(relation -> namespace.test(relation.namespace()))
        .filter(relation -> table.test(relation.name()))
        .filter(relation -> types.isEmpty() || types.contains(relation.type()))
        .toList();
  }

  /**
   * Returns whether a request's catalog filter matches Weir's only catalog. An empty name does not
   * match: in Flight SQL it selects objects that have no catalog.
   */
  private static boolean matchesCatalog(boolean hasFilter, String name) {
    return !hasFilter || name.equals(CATALOG);
  }

  private static Schema schemaOf(CatalogRelation relation) {
    List<Field> fields = new ArrayList<>();
    for (ResultColumn column : relation.columns().get()) {
      Field field = ArrowTypeMapping.fieldOf(column.name(), column.type());
      Map<String, String> metadata = new HashMap<>(field.getMetadata());
      metadata.putAll(
          new FlightSqlColumnMetadata.Builder()
              .catalogName(CATALOG)
              .schemaName(relation.namespace())
              .tableName(relation.name())
              .typeName(column.type())
              .isAutoIncrement(false)
              .isCaseSensitive(column.type().equals("VARCHAR"))
              .isReadOnly(relation.type().equals(CatalogRelation.VIEW))
              .isSearchable(true)
              .build()
              .getMetadataMap());
      fields.add(
          new Field(
              column.name(),
              new FieldType(column.nullable(), field.getType(), null, metadata),
              field.getChildren()));
    }
    return new Schema(fields);
  }

  private static byte[] serialize(Schema schema) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    WriteChannel channel = new WriteChannel(Channels.newChannel(bytes));
    UncheckedIo.run(() -> MessageSerializer.serialize(channel, schema));
    return bytes.toByteArray();
  }
}
