package dev.weir.crds.connection;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The type of an external database. */
public enum ConnectionType {
  @JsonProperty("PostgreSQL")
  POSTGRESQL,
  /** MySQL or MariaDB. */
  @JsonProperty("MySQL")
  MYSQL,
  @JsonProperty("Trino")
  TRINO,
  /** Any other database, through a JDBC driver that the administrator supplies. */
  @JsonProperty("Jdbc")
  JDBC
}
