package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.client.RestClient;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.connection.ConnectionCatalog;
import dev.weir.crds.connection.ConnectionSpec;
import dev.weir.crds.connection.ConnectionStatus;
import dev.weir.crds.connection.ConnectionStorage;
import dev.weir.crds.connection.ConnectionType;
import dev.weir.crds.connection.DirectoryTable;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies Connection resources. The warehouse connects to the external database and exposes its
 * tables in the catalog. Every apply refreshes the list of tables.
 */
final class ConnectionKind implements KindApplier<Connection, ConnectionStatus> {

  @Override
  public List<Reference> references(Connection resource) {
    return Reference.of(resource.getSpec().warehouseRef(), null);
  }

  @Override
  public ApplyOutcome<ConnectionStatus> apply(RestClient api, Connection resource, Claim claim) {
    String name = name(resource);
    if (!wasApplied(resource, claim) && !exists(api, name)) {
      // The statement stores a new connection even if its database is unreachable.
      claim.bind(name);
    }
    JsonNode found =
        RestSqlRunner.queryFirstRow(
            api,
            "CREATE OR REPLACE CONNECTION "
                + SqlText.name(name)
                + " AS "
                + SqlText.string(settings(resource.getSpec()).toString()));
    claim.bind(name);
    String server = found.path(0).asText();
    long tables = found.path(1).asLong();
    return ApplyOutcome.asSpecified(
        new ConnectionStatus(List.of(), null, name, server, tables, null),
        server + " with " + ApplyOutcome.count(tables, "table"));
  }

  /** Returns the warehouse's name for a connection type. */
  private static String typeText(ConnectionType type) {
    return switch (type) {
      case POSTGRESQL -> "PostgreSQL";
      case MYSQL -> "MySQL";
      case TRINO -> "Trino";
      case JDBC -> "Jdbc";
      case ICEBERG -> "Iceberg";
      case BUCKET -> "Bucket";
    };
  }

  /** Builds the settings for CREATE CONNECTION. Has no side effects. */
  static ObjectNode settings(ConnectionSpec spec) {
    ObjectNode settings = RestClient.object().put("type", typeText(spec.type()));
    boolean database = spec.catalog() == null && spec.bucket() == null;
    if (!database) {
      putLakeSettings(spec, settings);
    } else if (spec.type() == ConnectionType.JDBC) {
      settings.put("jdbcUrl", spec.jdbcUrl()).put("driverClass", spec.driverClass());
    } else {
      settings.put("host", spec.host());
      if (spec.port() != null) {
        settings.put("port", spec.port());
      }
      settings.put("database", spec.database());
    }
    if (spec.secretRef() != null) {
      settings.put("secret", spec.secretRef().name());
    }
    spec.properties()
        .forEach((name, value) -> settings.withObjectProperty("properties").put(name, value));
    spec.schemas().forEach(schema -> settings.withArrayProperty("schemas").add(schema));
    settings
        .put("connectionsMax", spec.connectionsMax())
        .put("requireTls", spec.requireTls())
        .put("rowsMax", spec.rowsMax())
        .put("timeoutSeconds", spec.timeoutSeconds());
    return database ? settings : settings.remove(List.of("connectionsMax", "rowsMax"));
  }

  /** Within the nested objects, the warehouse reads a null as the default. */
  private static void putLakeSettings(ConnectionSpec spec, ObjectNode settings) {
    ConnectionCatalog catalog = spec.catalog();
    if (catalog != null) {
      ObjectNode fields =
          settings
              .putObject("catalog")
              .put("uri", catalog.uri())
              .put("warehouse", catalog.warehouse())
              .putPOJO("auth", catalog.auth())
              .put("tokenUri", catalog.tokenUri())
              .put("scope", catalog.scope())
              .put("signingName", catalog.signingName())
              .put("signingRegion", catalog.signingRegion())
              .put("vendedCredentials", catalog.vendedCredentials());
      catalog.allowedLocations().forEach(fields.putArray("allowedLocations")::add);
    } else {
      ArrayNode tables =
          settings.putObject("bucket").put("location", spec.bucket().location()).putArray("tables");
      for (DirectoryTable table : spec.bucket().tables()) {
        tables
            .addObject()
            .put("schema", table.schema())
            .put("name", table.name())
            .put("path", table.path());
      }
    }
    ConnectionStorage store = spec.store();
    if (store != null) {
      settings
          .putObject("store")
          .put("endpoint", store.endpoint())
          .put("region", store.region())
          .put("pathStyle", store.pathStyle());
    }
    if (spec.refreshSeconds() != null) {
      settings.put("refreshSeconds", spec.refreshSeconds());
    }
    settings.put("readOnly", spec.readOnly());
  }

  @Override
  public ConnectionStatus status(
      Connection resource,
      @Nullable ConnectionStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    return facts == null
        ? new ConnectionStatus(conditions, generation, null, null, null, lastError)
        : new ConnectionStatus(
            conditions,
            generation,
            facts.catalogName(),
            facts.serverVersion(),
            facts.tables(),
            lastError);
  }

  @Override
  public String delete(RestClient api, Connection resource, Claim claim) {
    return wasApplied(resource, claim)
        ? deleteNamed(api, name(resource))
        : "connection " + name(resource) + " was not dropped: the resource never applied it";
  }

  private boolean wasApplied(Connection resource, Claim claim) {
    return claim.objectId() != null
        || findAppliedName(resource).equals(Optional.of(name(resource)));
  }

  private static boolean exists(RestClient api, String name) {
    return api.find("/api/v1/connections").stream()
        .flatMap(JsonNode::valueStream)
        .anyMatch(connection -> connection.path("name").asText().equals(name));
  }

  @Override
  public Optional<String> findAppliedName(Connection resource) {
    return Optional.ofNullable(resource.getStatus()).map(ConnectionStatus::catalogName);
  }

  @Override
  public String deleteNamed(RestClient api, String name) {
    RestSqlRunner.run(api, "DROP CONNECTION IF EXISTS " + SqlText.name(name));
    return "connection " + name + " was dropped; the external database is unchanged";
  }

  static String name(Connection resource) {
    String name = resource.getSpec().catalogName();
    return name == null ? resource.getMetadata().getName().replace('-', '_') : name;
  }
}
