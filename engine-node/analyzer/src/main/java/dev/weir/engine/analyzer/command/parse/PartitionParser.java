package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.TableCommand.PartitionColumn;
import dev.weir.engine.analyzer.command.TableCommand.PartitionTransform;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import dev.weir.sql.TokenCursor;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Parses the terms of PARTITION BY: {@code column}, {@code day(column)}, {@code bucket(16,
 * column)}. Also accepts the spellings of other engines, {@code days(column)} and {@code
 * bucket(column, 16)}. Stateless.
 */
final class PartitionParser {
  private static final Set<PartitionTransform> WITH_WIDTH =
      EnumSet.of(PartitionTransform.BUCKET, PartitionTransform.TRUNCATE);
  private static final int WIDTH_MAX = 1_000_000;

  private PartitionParser() {}

  static PartitionColumn read(TokenCursor reader) {
    Token first = reader.peek();
    String name = reader.name("the name of a column");
    if (!reader.accept('(')) {
      return new PartitionColumn(name, PartitionTransform.IDENTITY, 0);
    }
    PartitionTransform transform =
        find(name)
            .orElseThrow(
                () ->
                    reader.error(
                        first,
                        "unknown partition transform " + name,
                        "Partition by a column, by the year, month, day or hour of a "
                            + "column, by bucket(16, column) or by truncate(4, column)."));
    int width = 0;
    if (WITH_WIDTH.contains(transform) && reader.peek().kind() == Kind.NUMBER) {
      width = width(reader);
      reader.expect(',');
    }
    String column = reader.name("the name of a column");
    if (WITH_WIDTH.contains(transform) && width == 0) {
      reader.expect(',');
      width = width(reader);
    }
    reader.expect(')');
    return new PartitionColumn(column, transform, width);
  }

  private static Optional<PartitionTransform> find(String name) {
    String word = name.toUpperCase(Locale.ROOT);
    return EnumSet.range(PartitionTransform.YEAR, PartitionTransform.TRUNCATE).stream()
        .filter(each -> word.equals(each.name()) || word.equals(each.name() + "S"))
        .findFirst();
  }

  private static int width(TokenCursor reader) {
    Token number = reader.peek();
    if (number.kind() == Kind.NUMBER && number.value().matches("[0-9]{1,7}")) {
      int width = Integer.parseInt(number.value());
      if (width > 0 && width <= WIDTH_MAX) {
        reader.next();
        return width;
      }
    }
    throw reader.unexpected("a number from 1 to " + WIDTH_MAX);
  }
}
