package dev.weir.content.sqlchart;

import dev.weir.sql.TokenSpan;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An expression that is only a column's name.
 *
 * @param qualifier the table or alias before the name; null if there is none
 */
record ColumnReference(@Nullable String qualifier, String name) {
  private static final Set<String> KEYWORDS =
      Set.of(
          "NULL",
          "TRUE",
          "FALSE",
          "NOT",
          "CURRENT_DATE",
          "CURRENT_TIME",
          "CURRENT_TIMESTAMP",
          "CURRENT_USER",
          "LOCALTIME",
          "LOCALTIMESTAMP");

  static Optional<ColumnReference> of(TokenSpan tokens) {
    if (tokens.size() == 1 && tokens.at(0).isName() && !tokens.containsWord(KEYWORDS)) {
      return Optional.of(new ColumnReference(null, tokens.get(0).value()));
    }
    return tokens.size() == 3 && tokens.at(0).isName() && tokens.is(1, ".") && tokens.at(2).isName()
        ? Optional.of(new ColumnReference(tokens.get(0).value(), tokens.get(2).value()))
        : Optional.empty();
  }
}
