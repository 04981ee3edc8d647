package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.time.Duration;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses {@code VACUUM {TABLE name | WAREHOUSE} [RETAIN n HOURS [FORCE]] [DRY RUN]}. */
final class VacuumParser {
  /** Matches the default of Iceberg's remove_orphan_files procedure. */
  private static final Duration RETENTION_DEFAULT = Duration.ofHours(72);

  /**
   * The shortest retention allowed without FORCE. A background write may run for 24 hours before it
   * commits its files; this is twice that time.
   */
  private static final Duration RETENTION_SAFE_MIN = Duration.ofHours(48);

  private VacuumParser() {}

  /** Returns whether the statement is Weir's VACUUM rather than DuckDB's. */
  static boolean isNext(TokenCursor reader) {
    return reader.peek().isWord("VACUUM")
        && (reader.peek(1).isWord("TABLE") || reader.peek(1).isWord("WAREHOUSE"));
  }

  static Command vacuum(TokenCursor reader) {
    reader.expect("VACUUM");
    TableIdentifier table = null;
    if (!reader.accept("WAREHOUSE")) {
      reader.expect("TABLE");
      table = NameParser.table(reader, "the name of the table");
    }
    Duration retention = reader.accept("RETAIN") ? retention(reader) : RETENTION_DEFAULT;
    return new MaintenanceCommand.Vacuum(table, retention, reader.accept("DRY", "RUN"));
  }

  private static Duration retention(TokenCursor reader) {
    Token hours = reader.peek();
    if (hours.kind() != Token.Kind.NUMBER || !hours.value().matches("[0-9]{1,6}")) {
      throw reader.unexpected("a whole number of hours");
    }
    reader.next();
    reader.expect("HOURS");
    Duration retention = Duration.ofHours(Long.parseLong(hours.value()));
    if (!reader.accept("FORCE") && retention.compareTo(RETENTION_SAFE_MIN) < 0) {
      throw CommandParser.notSupported(
          reader,
          hours,
          "a retention below "
              + RETENTION_SAFE_MIN.toHours()
              + " hours can delete files that a running write is about to commit",
          "Add FORCE after HOURS only if no write is running, in Weir or in any other engine.");
    }
    return retention;
  }
}
