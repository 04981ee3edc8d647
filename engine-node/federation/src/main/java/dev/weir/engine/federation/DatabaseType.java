package dev.weir.engine.federation;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.sql.SQLException;

/** The type of an external database. */
public enum DatabaseType {
  @JsonProperty("PostgreSQL")
  POSTGRESQL("PostgreSQL", new PostgresDialect()),
  /** MySQL or MariaDB. */
  @JsonProperty("MySQL")
  MYSQL("MySQL", new MySqlDialect()),
  @JsonProperty("Trino")
  TRINO("Trino", new TrinoDialect()),
  /** Any other database, through a driver that the administrator supplies. */
  @JsonProperty("Jdbc")
  JDBC("Jdbc", new JdbcDialect());

  private final String text;
  private final DatabaseDialect dialect;

  DatabaseType(String text, DatabaseDialect dialect) {
    this.text = text;
    this.dialect = dialect;
  }

  /** Returns the name used in connection settings. */
  public String text() {
    return text;
  }

  /** Runs a query on a database of this type. The rows are valid until the session is closed. */
  public ExternalRows rows(ExternalSession session, ExternalQuery query) throws SQLException {
    return dialect.rows(session, query);
  }

  /** Returns the conversion from a column's fetched values to its type. */
  public Conversion conversion(ExternalColumn column) {
    return dialect.conversion(column);
  }

  DatabaseDialect dialect() {
    return dialect;
  }
}
