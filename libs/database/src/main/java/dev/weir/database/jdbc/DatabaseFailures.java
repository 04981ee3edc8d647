package dev.weir.database.jdbc;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;
import org.mariadb.jdbc.export.MaxAllowedPacketException;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Translates JDBC failures of the metadata database to {@link WeirException}. */
public final class DatabaseFailures {
  // H2's vendor-specific error codes. Other databases report a lost connection with the standard
  // SQL state 08xxx.
  private static final int H2_ALREADY_OPEN = 90020;
  private static final int H2_IO = 90028;
  private static final int H2_IO_NAMED = 90031;
  private static final int H2_CORRUPT = 90030;
  private static final int H2_OTHER_VERSION = 90048;
  private static final int H2_READ_ONLY = 90097;
  private static final int H2_CANNOT_OPEN = 8000;

  // Error codes of MySQL and MariaDB.
  private static final int MYSQL_DISK_FULL = 1021;
  private static final int MYSQL_TABLE_FULL = 1114;
  private static final int MYSQL_DEADLOCK = 1213;

  private DatabaseFailures() {}

  /**
   * Returns whether a transaction was aborted by an InnoDB deadlock, or by a PostgreSQL statement
   * whose columns a newer pod has migrated. The driver then prepares that statement again.
   */
  public static boolean isRepeatable(SQLException failure) {
    return failure.getErrorCode() == MYSQL_DEADLOCK
        || (failure instanceof PSQLException postgres
            && postgres.getServerErrorMessage() instanceof ServerErrorMessage error
            && "RevalidateCachedQuery".equals(error.getRoutine()));
  }

  private static boolean isPacketTooLarge(SQLException failure) {
    return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(MaxAllowedPacketException.class::isInstance);
  }

  public static WeirException translate(SQLException failure) {
    if (isDiskFull(failure)) {
      return new WeirException(
          ErrorCode.DISK_FULL,
          "The metadata database cannot write: the disk is full. Nothing was changed.",
          "Free up disk space and try again.",
          failure);
    }
    if (isPacketTooLarge(failure)) {
      return new WeirException(
          ErrorCode.BAD_REQUEST,
          "The metadata database cannot store a value: it exceeds the server's max_allowed_packet.",
          "Store less data, or set max_allowed_packet to 128M on the database server and restart Weir.",
          failure);
    }
    if (failure.getSQLState() != null && failure.getSQLState().startsWith("23")) {
      return new WeirException(
          ErrorCode.ALREADY_EXISTS, "The object already exists.", null, failure);
    }
    if (failure.getSQLState() != null && failure.getSQLState().startsWith("22")) {
      // The value itself is invalid (SQL state class 22), so retrying cannot help. H2's message is
      // omitted because it contains the value.
      return new WeirException(
          ErrorCode.BAD_REQUEST,
          "The metadata database cannot store a value: "
              + (failure.getSQLState().equals("22001")
                  ? "it is too long"
                  : "it is not valid for its column")
              + " (SQL state "
              + failure.getSQLState()
              + ").",
          "Shorten or correct the value and try again.",
          failure);
    }
    return switch (failure.getErrorCode()) {
      case H2_ALREADY_OPEN ->
          new WeirException(
              ErrorCode.DATA_FOLDER_IN_USE,
              "The metadata database is in use by another process.",
              "Stop the other process, or choose another data directory.",
              failure);
      case H2_IO, H2_IO_NAMED, H2_CORRUPT, H2_OTHER_VERSION, H2_READ_ONLY, H2_CANNOT_OPEN ->
          new WeirException(
              ErrorCode.DATA_FOLDER_UNUSABLE,
              "The metadata database cannot be read or written: " + failure.getMessage(),
              "Check that the data directory belongs to this user, is writable, and was"
                  + " created by a compatible version.",
              failure);
      default ->
          new WeirException(
              ErrorCode.UNAVAILABLE,
              "The metadata database is unavailable: " + failure.getMessage(),
              "Try again. Weir reconnects automatically; if the error persists, check "
                  + "the database server.",
              failure);
    };
  }

  private static boolean isDiskFull(SQLException failure) {
    if ("53100".equals(failure.getSQLState())
        || failure.getErrorCode() == MYSQL_DISK_FULL
        || failure.getErrorCode() == MYSQL_TABLE_FULL) {
      return true;
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      // The JDK has no exception type for a full disk, so match the operating system's message.
      if (cause instanceof IOException
          && !(cause instanceof FileSystemException named && named.getReason() == null)
          && String.valueOf(cause.getMessage()).contains("No space left")) {
        return true;
      }
    }
    return false;
  }
}
