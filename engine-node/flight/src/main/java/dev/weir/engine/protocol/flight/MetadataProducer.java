package dev.weir.engine.protocol.flight;

import com.google.protobuf.ByteString;
import dev.weir.contracts.caller.Caller;
import org.apache.arrow.flight.Criteria;
import org.apache.arrow.flight.FlightDescriptor;
import org.apache.arrow.flight.FlightInfo;
import org.apache.arrow.flight.sql.FlightSqlProducer;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetCatalogs;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetCrossReference;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetDbSchemas;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetExportedKeys;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetImportedKeys;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetPrimaryKeys;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetSqlInfo;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetTableTypes;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetTables;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetXdbcTypeInfo;
import org.apache.arrow.memory.BufferAllocator;

/**
 * Dispatches the Flight SQL calls that describe the catalog and the server. It is a superclass of
 * {@link SqlProducer} because Arrow declares all calls in one interface.
 */
abstract class MetadataProducer implements FlightSqlProducer {
  private final FlightMetadataCalls catalog;
  private final FlightSessions sessions;
  private final String version;
  private final BufferAllocator allocator;

  MetadataProducer(
      FlightMetadataCalls catalog,
      FlightSessions sessions,
      String version,
      BufferAllocator allocator) {
    this.catalog = catalog;
    this.sessions = sessions;
    this.version = version;
    this.allocator = allocator;
  }

  @Override
  public FlightInfo getFlightInfoCatalogs(
      CommandGetCatalogs command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_CATALOGS_SCHEMA);
  }

  @Override
  public void getStreamCatalogs(CallContext context, ServerStreamListener listener) {
    FlightMetadataCalls.catalogs().send(listener, allocator);
  }

  @Override
  public FlightInfo getFlightInfoSchemas(
      CommandGetDbSchemas command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_SCHEMAS_SCHEMA);
  }

  @Override
  public void getStreamSchemas(
      CommandGetDbSchemas command, CallContext context, ServerStreamListener listener) {
    catalog.schemas(command, scope(context).caller()).send(listener, allocator);
  }

  @Override
  public FlightInfo getFlightInfoTables(
      CommandGetTables command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(
        command,
        descriptor,
        command.getIncludeSchema()
            ? Schemas.GET_TABLES_SCHEMA
            : Schemas.GET_TABLES_SCHEMA_NO_SCHEMA);
  }

  @Override
  public void getStreamTables(
      CommandGetTables command, CallContext context, ServerStreamListener listener) {
    catalog.tables(command, scope(context).caller()).send(listener, allocator);
  }

  @Override
  public FlightInfo getFlightInfoTableTypes(
      CommandGetTableTypes command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_TABLE_TYPES_SCHEMA);
  }

  @Override
  public void getStreamTableTypes(CallContext context, ServerStreamListener listener) {
    FlightMetadataCalls.tableTypes().send(listener, allocator);
  }

  @Override
  public FlightInfo getFlightInfoPrimaryKeys(
      CommandGetPrimaryKeys command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_PRIMARY_KEYS_SCHEMA);
  }

  @Override
  public void getStreamPrimaryKeys(
      CommandGetPrimaryKeys command, CallContext context, ServerStreamListener listener) {
    catalog.primaryKeys(command, scope(context).caller()).send(listener, allocator);
  }

  // Foreign keys are not supported, so these calls return empty results.

  @Override
  public FlightInfo getFlightInfoExportedKeys(
      CommandGetExportedKeys command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_EXPORTED_KEYS_SCHEMA);
  }

  @Override
  public void getStreamExportedKeys(
      CommandGetExportedKeys command, CallContext context, ServerStreamListener listener) {
    new MetadataRows(Schemas.GET_EXPORTED_KEYS_SCHEMA).send(listener, allocator);
  }

  @Override
  public FlightInfo getFlightInfoImportedKeys(
      CommandGetImportedKeys command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_IMPORTED_KEYS_SCHEMA);
  }

  @Override
  public void getStreamImportedKeys(
      CommandGetImportedKeys command, CallContext context, ServerStreamListener listener) {
    new MetadataRows(Schemas.GET_IMPORTED_KEYS_SCHEMA).send(listener, allocator);
  }

  @Override
  public FlightInfo getFlightInfoCrossReference(
      CommandGetCrossReference command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_CROSS_REFERENCE_SCHEMA);
  }

  @Override
  public void getStreamCrossReference(
      CommandGetCrossReference command, CallContext context, ServerStreamListener listener) {
    new MetadataRows(Schemas.GET_CROSS_REFERENCE_SCHEMA).send(listener, allocator);
  }

  // Server information

  @Override
  public FlightInfo getFlightInfoSqlInfo(
      CommandGetSqlInfo command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_SQL_INFO_SCHEMA);
  }

  @Override
  public void getStreamSqlInfo(
      CommandGetSqlInfo command, CallContext context, ServerStreamListener listener) {
    boolean hasSession = !SessionMiddleware.of(context).sessionId().isEmpty();
    ServerInfo.of(version, hasSession).send(command.getInfoList(), listener);
  }

  @Override
  public FlightInfo getFlightInfoTypeInfo(
      CommandGetXdbcTypeInfo command, CallContext context, FlightDescriptor descriptor) {
    return FlightMetadataCalls.info(command, descriptor, Schemas.GET_TYPE_INFO_SCHEMA);
  }

  @Override
  public void getStreamTypeInfo(
      CommandGetXdbcTypeInfo command, CallContext context, ServerStreamListener listener) {
    TypeInfo.rows(command.hasDataType() ? command.getDataType() : null).send(listener, allocator);
  }

  @Override
  public void listFlights(
      CallContext context,
      Criteria criteria,
      StreamListener<org.apache.arrow.flight.FlightInfo> listener) {
    listener.onCompleted();
  }

  static Caller caller(CallContext context) {
    return CallerMiddleware.callerOf(context);
  }

  final CallScope scope(CallContext context) {
    return scope(context, ByteString.EMPTY);
  }

  final CallScope scope(CallContext context, ByteString transaction) {
    return sessions.scope(
        caller(context), SessionMiddleware.of(context), transaction.toStringUtf8());
  }
}
