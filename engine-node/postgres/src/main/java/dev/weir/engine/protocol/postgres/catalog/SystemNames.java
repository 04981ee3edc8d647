package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.sql.EditedText;
import dev.weir.sql.EditedText.Edit;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Prepares the names of PostgreSQL's built-in objects for DuckDB's parser, which rejects {@code
 * pg_catalog.pg_class.*} and {@code OPERATOR(pg_catalog.=) ANY}, and misreads {@code FROM
 * current_user} and {@code COLLATE pg_catalog.default}. Accepts malformed SQL. Stateless.
 */
final class SystemNames {
  /** These compare bytes, as DuckDB does without a collation. */
  private static final Set<String> BINARY_COLLATIONS = Set.of("default", "C", "POSIX");

  private SystemNames() {}

  static String simplify(String sql) {
    TokenSpan tokens = TokenSpan.of(sql);
    List<Edit> edits = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      if (edits.isEmpty() || edits.getLast().end() <= tokens.get(i).start()) {
        addEdit(tokens, i, edits);
      }
    }
    return EditedText.of(sql, edits).text();
  }

  private static void addEdit(TokenSpan tokens, int i, List<Edit> edits) {
    if (tokens.is(i, "OPERATOR", "(", SystemRelations.PG_CATALOG, ".")
        && tokens.closing(i + 1) > i + 4) {
      int close = tokens.closing(i + 1);
      edits.add(replace(tokens, i, close, tokens.slice(i + 4, close).text() + " "));
    } else if (tokens.is(i, "COLLATE")) {
      int name = tokens.is(i + 2, ".") ? i + 3 : i + 1;
      if (BINARY_COLLATIONS.contains(nameAt(tokens, name))) {
        edits.add(replace(tokens, i, name, ""));
      }
    } else if (tokens.is(i - 1, "FROM")
        && tokens.get(i).isWordIn(SystemFunctions.WITHOUT_PARENTHESES)
        && !tokens.at(i + 1).isSymbolIn("(.")) {
      edits.add(new Edit(tokens.get(i), tokens.get(i).text() + "()"));
    } else if (tokens.is(i + 1, ".") && !tokens.is(i - 1, ".")) {
      int schema = SystemRelations.DATABASES.contains(nameAt(tokens, i)) ? i + 2 : i;
      if (tokens.is(schema + 1, ".")
          && SystemRelations.contains(nameAt(tokens, schema), nameAt(tokens, schema + 2))) {
        String prefix = SystemRelations.enginePrefix(nameAt(tokens, schema));
        edits.add(replace(tokens, i, schema + 1, prefix));
      }
    }
  }

  private static String nameAt(TokenSpan tokens, int index) {
    return tokens.at(index).isName() ? tokens.get(index).folded() : "";
  }

  private static Edit replace(TokenSpan tokens, int first, int last, String text) {
    return new Edit(tokens.get(first).start(), tokens.get(last).end(), " " + text);
  }
}
