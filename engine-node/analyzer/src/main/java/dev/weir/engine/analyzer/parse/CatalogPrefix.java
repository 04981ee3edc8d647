package dev.weir.engine.analyzer.parse;

import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets users qualify a column as {@code weir.namespace.table.column}, as SQL generators do. DuckDB
 * has no database with the catalog's name, so this class removes the name. Stateless.
 */
final class CatalogPrefix {
  private static final String CATALOG = "weir";
  private static final int PARTS_MIN = 4;

  private CatalogPrefix() {}

  /** Does nothing if the statement has a table, alias or column that is named like the catalog. */
  static void remove(TokenSpan tokens, List<EditedText.Edit> edits) {
    List<EditedText.Edit> removals = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (token.isNamed(CATALOG)) {
        int parts = parts(tokens, i);
        if (parts == 1 || tokens.is(i - 1, ".")) {
          return;
        }
        if (parts >= PARTS_MIN) {
          removals.add(new EditedText.Edit(token.start(), tokens.get(i + 1).end(), " "));
        }
      }
    }
    edits.addAll(removals);
  }

  /** Returns the number of parts of the dotted name that starts at {@code first}. */
  private static int parts(TokenSpan tokens, int first) {
    int last = first;
    while (tokens.is(last + 1, ".") && tokens.at(last + 2).isName()) {
      last += 2;
    }
    return (last - first) / 2 + 1;
  }
}
