package dev.weir.database.jdbc;

import dev.weir.contracts.config.MySqlUrl;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;

/** The supported metadata database products, detected from the JDBC URL. */
public enum DatabaseKind {
  /** Embedded and file-based; only one process can open it at a time. */
  H2("org.h2.Driver"),
  POSTGRESQL(ReloadingPostgresDriver.class.getName()),
  /** MySQL or MariaDB. */
  MYSQL(ReloadingMySqlDriver.class.getName());

  private final String driver;

  DatabaseKind(String driver) {
    this.driver = driver;
  }

  /**
   * Loads the driver class explicitly, because the drivers that DriverManager sees depend on the
   * class loader of its first caller.
   *
   * @throws WeirException INVALID_CONFIGURATION if the driver is not on the class path
   */
  public Class<?> driver() {
    try {
      return Class.forName(driver, true, DatabaseKind.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The metadata database cannot be used: its driver " + driver + " is not installed.",
          "Add the driver's JAR file to the class path.",
          e);
    }
  }

  /**
   * Returns the product that a JDBC URL refers to.
   *
   * @throws WeirException INVALID_CONFIGURATION if the product is not supported
   */
  public static DatabaseKind of(String url) {
    if (url.startsWith("jdbc:h2:")) {
      return H2;
    }
    if (url.startsWith("jdbc:postgresql:")) {
      return POSTGRESQL;
    }
    if (MySqlUrl.hasScheme(url)) {
      return MYSQL;
    }
    throw new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        "The metadata database cannot be used: its URL is not a JDBC URL of PostgreSQL, MySQL, MariaDB or H2.",
        "Use jdbc:postgresql://host:5432/database or jdbc:mysql://host:3306/database. To query"
            + " tables in other databases, create a Connection.");
  }
}
