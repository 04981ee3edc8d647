package dev.weir.engine.stream.source;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a Stream that replicates PostgreSQL tables.
 *
 * @param connection the name of the connection in SQL
 * @param tables the source tables as {@code schema.table}; the schema defaults to {@code public}
 * @param namespace the namespace of the target tables, which retain their names
 * @param publication an existing publication that Weir only reads; null to let Weir manage one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PostgresSettings(
    String connection, List<String> tables, String namespace, @Nullable String publication) {
  private static final int TABLES_MAX = 200;
  private static final Pattern CONNECTION = Pattern.compile("[a-z][a-z0-9_]{0,62}");
  private static final Pattern TABLE = Pattern.compile("([^.]{1,63}\\.)?[^.]{1,63}");
  private static final Pattern PUBLICATION = Pattern.compile("[A-Za-z_][A-Za-z0-9_$-]{0,62}");

  /** The exact name of a table in PostgreSQL. */
  public record SourceTable(String schema, String name) {}

  public PostgresSettings {
    tables = tables == null ? List.of() : List.copyOf(tables);
  }

  public List<SourceTable> sourceTables() {
    return tables.stream().map(PostgresSettings::sourceTable).toList();
  }

  public TableIdentifier target(SourceTable table) {
    return TableIdentifier.of(TargetNames.namespace(namespace), table.name());
  }

  private static SourceTable sourceTable(String name) {
    if (!TABLE.matcher(name).matches()) {
      throw StreamErrors.invalid(
          "'" + name + "' in postgres.tables is not a valid table name",
          "Specify each table as schema.table, without quotes.");
    }
    int dot = name.indexOf('.');
    return new SourceTable(dot < 0 ? "public" : name.substring(0, dot), name.substring(dot + 1));
  }

  void check() {
    if (connection == null || !CONNECTION.matcher(connection).matches()) {
      throw StreamErrors.invalid(
          "postgres.connection is missing or is not a valid connection name",
          "Run SHOW CONNECTIONS to list the connections.");
    }
    if (tables.isEmpty() || tables.size() > TABLES_MAX) {
      throw StreamErrors.invalid(
          "postgres.tables must have 1 to " + TABLES_MAX + " tables",
          "List the tables as schema.table. Use several Streams for more tables.");
    }
    TargetNames.check("postgres.namespace", namespace);
    Set<String> targets = new HashSet<>();
    for (SourceTable table : sourceTables()) {
      if (!targets.add(table.name().toLowerCase(Locale.ROOT))) {
        throw StreamErrors.invalid(
            "two entries of postgres.tables have the same target table " + target(table),
            "Replicate tables with the same name through separate Streams and namespaces.");
      }
    }
    if (publication != null && !PUBLICATION.matcher(publication).matches()) {
      throw StreamErrors.invalid(
          "postgres.publication is not a valid name", "Specify the name without quotes.");
    }
  }
}
