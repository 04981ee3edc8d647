package dev.weir.engine.protocol.postgres.copy;

import dev.weir.engine.protocol.postgres.copy.CopyOptions.Force;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses PostgreSQL's COPY statement, with options in parentheses or in the older syntax. */
public final class CopyParser {
  private final TokenCursor tokens;
  private final Map<String, String> options = new HashMap<>();
  private final Map<Force, List<String>> forced = new EnumMap<>(Force.class);

  private CopyParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  /**
   * Parses a statement that begins with COPY.
   *
   * @return empty if it names a file, which makes it Weir's own COPY
   * @throws dev.weir.sql.SqlSyntaxException if the syntax is invalid
   * @throws PgException if an option is invalid
   */
  public static Optional<CopyCommand> parse(TokenCursor tokens) {
    return Optional.ofNullable(new CopyParser(tokens).read());
  }

  private @Nullable CopyCommand read() {
    tokens.next();
    if (tokens.peek().isSymbol('(')) {
      String query = tokens.parenthesized();
      return tokens.accept("TO", "STDOUT") ? new CopyCommand.Out(query, options(false)) : null;
    }
    String table = names('.').stream().map(SqlText::name).collect(Collectors.joining("."));
    List<String> columns = List.of();
    if (tokens.accept('(')) {
      columns = names(',');
      tokens.expect(')');
    }
    if (tokens.accept("FROM", "STDIN")) {
      return new CopyCommand.In(table, columns, options(true));
    }
    String selected = columns.isEmpty() ? "*" : SqlText.names(columns);
    return tokens.accept("TO", "STDOUT")
        ? new CopyCommand.Out("SELECT " + selected + " FROM " + table, options(false))
        : null;
  }

  private List<String> names(char separator) {
    List<String> names = new ArrayList<>();
    do {
      names.add(tokens.foldedName());
    } while (tokens.accept(separator));
    return names;
  }

  private CopyOptions options(boolean input) {
    tokens.accept("WITH");
    if (tokens.accept('(')) {
      do {
        String name = tokens.foldedName();
        boolean bare = tokens.peek().isSymbol(',') || tokens.peek().isSymbol(')');
        if (!readForce(name, true)) {
          add(name, bare ? "true" : value());
        }
      } while (tokens.accept(','));
      tokens.expect(')');
      tokens.expectEnd();
    }
    while (!tokens.atEnd()) {
      if (tokens.accept("FORCE")) {
        String kind =
            tokens.accept("NOT", "NULL") ? "NOT_NULL" : tokens.expectOneOf("QUOTE", "NULL");
        boolean unused = readForce("force_" + kind.toLowerCase(Locale.ROOT), false);
        continue;
      }
      String name = tokens.foldedName();
      if (readForce(name, true)) {
        continue;
      }
      switch (name) {
        case "csv", "binary" -> add("format", name);
        case "header" -> add(name, "true");
        default -> {
          tokens.accept("AS");
          add(name, value());
        }
      }
    }
    forced.forEach((option, columns) -> requireDirection(option, columns, input));
    return CopyOptions.of(options, forced);
  }

  /** Consumes the columns of a FORCE option. Returns false for any other option. */
  private boolean readForce(String name, boolean parenthesized) {
    for (Force option : Force.values()) {
      if (option.name().equalsIgnoreCase(name)) {
        add(name, "");
        boolean all = tokens.accept('*');
        if (parenthesized && !all) {
          tokens.expect('(');
        }
        forced.put(option, all ? List.of() : names(','));
        if (parenthesized && !all) {
          tokens.expect(')');
        }
        return true;
      }
    }
    return false;
  }

  /** Input accepts FORCE_QUOTE *, so that data can be read with the options that wrote it. */
  private static void requireDirection(Force option, List<String> columns, boolean input) {
    if (option == Force.FORCE_QUOTE ? input && !columns.isEmpty() : !input) {
      throw new PgException(
          SqlState.FEATURE_NOT_SUPPORTED,
          option + " applies only to COPY " + (input ? "TO" : "FROM"),
          "Remove the option.");
    }
  }

  private String value() {
    if (tokens.accept('(')) {
      String columns = SqlText.names(names(','));
      tokens.expect(')');
      return columns;
    }
    return tokens.accept('*') ? "*" : tokens.foldedValue();
  }

  private void add(String name, String value) {
    if (options.put(name, value) != null) {
      throw new PgException(SqlState.SYNTAX_ERROR, "the option " + name + " is repeated", null);
    }
  }
}
