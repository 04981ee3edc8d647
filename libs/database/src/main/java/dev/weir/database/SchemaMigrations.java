package dev.weir.database;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.exception.FlywayValidateException;

/**
 * The Flyway migrations for one database product.
 *
 * @param repeatable whether the migrations are written to run again after a partial failure
 */
record SchemaMigrations(String location, Map<String, String> placeholders, boolean repeatable) {
  private static final String PORTABLE = "classpath:dev/weir/database/migration";
  private static final String NO_SUCH_TABLE = "42S02";

  static final SchemaMigrations H2 =
      new SchemaMigrations(PORTABLE, Map.of("text", "CLOB", "bytes", "BLOB"), false);
  static final SchemaMigrations POSTGRESQL =
      new SchemaMigrations(PORTABLE, Map.of("text", "TEXT", "bytes", "BYTEA"), false);

  static SchemaMigrations mySql(String collation) {
    return new SchemaMigrations(
        "classpath:dev/weir/database/mysql", Map.of("collation", collation), true);
  }

  /**
   * Migrates the database. Flyway's lock serializes processes that start together.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  void apply(DataSource dataSource, MigrationVersion schema) throws SQLException {
    // Connect first, because Flyway would hide the cause of a connection failure.
    try (Connection connection = dataSource.getConnection()) {
      if (repeatable) {
        forgetFailure(connection);
      }
    }
    try {
      Flyway.configure(SchemaMigrations.class.getClassLoader())
          // Without an SLF4J provider, as in the CLI, Flyway would otherwise log to the terminal.
          .loggers("slf4j")
          .dataSource(dataSource)
          .locations(location)
          .target(schema)
          // Make Flyway reject a schema that a newer Weir version has migrated. Flyway accepts such
          // a schema by default, but this version cannot use it.
          .ignoreMigrationPatterns(new String[0])
          .placeholders(placeholders)
          .load()
          .migrate();
    } catch (FlywayException e) {
      throw new WeirException(
          ErrorCode.DATA_FOLDER_UNUSABLE,
          "The metadata database cannot be migrated to this version's schema: " + e.getMessage(),
          !repeatable || e instanceof FlywayValidateException
              ? "The database was written by a newer version or modified manually. Start the "
                  + "version that wrote it, or restore a backup."
              : "Use a database that holds only Weir's tables, and grant the user all privileges"
                  + " on it. The migration continues at the next attempt.",
          e);
    }
  }

  /**
   * Deletes the record of a failed migration, which Flyway would refuse to repeat. Flyway's own
   * repair is not used, because it would also accept the schema of a newer version.
   */
  private static void forgetFailure(Connection connection) throws SQLException {
    try {
      JdbcStatements.update(connection, "DELETE FROM flyway_schema_history WHERE success = 0");
    } catch (SQLException e) {
      if (!NO_SUCH_TABLE.equals(e.getSQLState())) {
        throw e;
      }
    }
  }
}
