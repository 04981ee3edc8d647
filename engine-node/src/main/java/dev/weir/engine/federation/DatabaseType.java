package dev.weir.engine.federation;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.sql.SQLException;

/** What kind of database a connection leads to. */
public enum DatabaseType {
  @JsonProperty("PostgreSQL")
  POSTGRESQL("PostgreSQL", new PostgresDialect()),
  /** And MariaDB. */
  @JsonProperty("MySQL")
  MYSQL("MySQL", new MySqlDialect()),
  @JsonProperty("Trino")
  TRINO("Trino", new TrinoDialect());

  private final String text;
  private final DatabaseDialect dialect;

  DatabaseType(String text, DatabaseDialect dialect) {
    this.text = text;
    this.dialect = dialect;
  }

  /** As people write it. */
  public String text() {
    return text;
  }

  /** Asks a database of this type for rows. They end with the session. */
  public OutsideRows rows(OutsideSession session, OutsideQuery query) throws SQLException {
    return dialect.rows(session, query);
  }

  /** How the fetched values of a column become those of its type. */
  public Conversion conversion(OutsideColumn column) {
    return dialect.conversion(column);
  }

  DatabaseDialect dialect() {
    return dialect;
  }
}
