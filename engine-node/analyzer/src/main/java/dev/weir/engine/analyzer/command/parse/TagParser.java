package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.time.Duration;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Parses the clauses of ALTER TABLE that create and drop tags, in the syntax of Iceberg's Spark
 * extensions. Stateless.
 */
final class TagParser {
  private TagParser() {}

  /** Returns whether such a clause follows. {@code DROP tag} alone drops a column named tag. */
  static boolean isNext(TokenCursor reader) {
    if (reader.peek().isWord("DROP") && reader.peek(1).isWord("TAG")) {
      Token name = reader.peek(2);
      return name.isName() && !name.isWord("CASCADE") && !name.isWord("RESTRICT");
    }
    return reader.peek().isWord("CREATE");
  }

  static TableCommand parse(TokenCursor reader, TableIdentifier table) {
    if (reader.accept("DROP", "TAG")) {
      boolean ifExists = reader.accept("IF", "EXISTS");
      return new MaintenanceCommand.DropTag(table, reader.name("the name of a tag"), ifExists);
    }
    reader.expect("CREATE");
    boolean orReplace = reader.accept("OR", "REPLACE");
    if (reader.peek().isWord("BRANCH")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "Weir reads branches but does not create them",
          "Create a tag, or create the branch with an Iceberg client.");
    }
    reader.expect("TAG");
    boolean ifNotExists = !orReplace && reader.accept("IF", "NOT", "EXISTS");
    String name = reader.name("the name of the tag");
    boolean byTime = false;
    String target = null;
    if (reader.accept("AS", "OF")) {
      byTime = reader.expectOneOf("VERSION", "SNAPSHOT", "TIMESTAMP").equals("TIMESTAMP");
      target = RecoveryParser.snapshot(reader, byTime);
    }
    Duration retention = reader.accept("RETAIN") ? retention(reader) : null;
    return new MaintenanceCommand.CreateTag(
        table, name, ifNotExists, orReplace, byTime, target, retention);
  }

  private static Duration retention(TokenCursor reader) {
    Token count = reader.peek();
    if (count.kind() != Token.Kind.NUMBER || !count.value().matches("[1-9][0-9]{0,5}")) {
      throw reader.unexpected("a whole number from 1 to 999999");
    }
    long amount = Long.parseLong(reader.next().value());
    return switch (reader.expectOneOf("DAYS", "DAY", "HOURS", "HOUR", "MINUTES", "MINUTE")) {
      case "DAYS", "DAY" -> Duration.ofDays(amount);
      case "HOURS", "HOUR" -> Duration.ofHours(amount);
      default -> Duration.ofMinutes(amount);
    };
  }
}
