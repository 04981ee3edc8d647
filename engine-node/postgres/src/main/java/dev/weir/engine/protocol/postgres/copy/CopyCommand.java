package dev.weir.engine.protocol.postgres.copy;

import java.util.List;

/** A COPY statement whose data passes through the client's connection. */
public sealed interface CopyCommand {

  /**
   * COPY FROM STDIN.
   *
   * @param table the table's quoted name
   * @param columns the names of the columns in the data; empty for all columns of the table
   */
  record In(String table, List<String> columns, CopyOptions options) implements CopyCommand {}

  /** COPY TO STDOUT. */
  record Out(String query, CopyOptions options) implements CopyCommand {}
}
