package dev.weir.database;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.file.Path;
import java.util.Map;

/** A database that can hold the metadata, told by its JDBC URL, and where its SQL differs. */
public enum DatabaseKind {
  /** On disk, for one process at a time. */
  H2("jdbc:h2:", "org.h2.Driver", "CLOB", "BLOB"),
  POSTGRESQL("jdbc:postgresql:", "org.postgresql.Driver", "TEXT", "BYTEA");

  private final String urlPrefix;
  private final String driver;
  private final String textType;
  private final String bytesType;

  DatabaseKind(String urlPrefix, String driver, String textType, String bytesType) {
    this.urlPrefix = urlPrefix;
    this.driver = driver;
    this.textType = textType;
    this.bytesType = bytesType;
  }

  /**
   * The driver, by its own class: what DriverManager finds depends on who asked it first.
   *
   * @throws WeirException INVALID_CONFIGURATION when it is not on the class path
   */
  Class<?> driver() {
    try {
      return Class.forName(driver, true, DatabaseKind.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The metadata database cannot be used: its driver " + driver + " is not installed.",
          "Put the driver's jar on the class path.",
          e);
    }
  }

  /**
   * Properties of the driver with which a server has to prove itself by one of these authorities.
   *
   * @throws WeirException INVALID_CONFIGURATION where Weir does not know how
   */
  Map<String, String> believing(Path authorities) {
    if (this != POSTGRESQL) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The metadata database cannot be used: an authority of its own is for PostgreSQL only.",
          "Take ca.crt out of its Secret, and say in its URL whom the driver believes.");
    }
    return Map.of("sslmode", "verify-full", "sslrootcert", authorities.toString());
  }

  /** The column type for text without a limit. */
  String textType() {
    return textType;
  }

  /** The column type for bytes without a limit. */
  String bytesType() {
    return bytesType;
  }

  /**
   * @throws WeirException INVALID_CONFIGURATION for a database of no known kind
   */
  static DatabaseKind of(String url) {
    for (DatabaseKind kind : values()) {
      if (url.startsWith(kind.urlPrefix)) {
        return kind;
      }
    }
    throw new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        "The metadata database cannot be used: its URL is neither that of a PostgreSQL nor of H2.",
        "Use jdbc:postgresql://host:5432/database. Tables of other databases are read over a"
            + " Connection.");
  }
}
