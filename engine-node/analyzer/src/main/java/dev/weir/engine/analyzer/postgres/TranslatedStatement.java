package dev.weir.engine.analyzer.postgres;

import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.StatementSource;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement in PostgreSQL's dialect with its equivalent in DuckDB's. Immutable.
 *
 * @param written the user's text
 * @param edited the translation
 * @param evaluatesQuery whether the statement is a query, or a write whose rows the engine of its
 *     cluster computes
 * @param warnings the differences from PostgreSQL that remain
 */
public record TranslatedStatement(
    String written, EditedText edited, boolean evaluatesQuery, List<String> warnings) {
  /** The tokens of {@code namespace.name}. */
  private static final int NAME_TOKENS = 3;

  /** Creates a statement without warnings. */
  public TranslatedStatement(String written, EditedText edited, boolean evaluatesQuery) {
    this(written, edited, evaluatesQuery, List.of());
  }

  /** Returns the statement in DuckDB's dialect. */
  public String sql() {
    return edited.text();
  }

  /** Moves the position of a failure to the user's text, or removes it if it has no equivalent. */
  public WeirException explain(WeirException failure) {
    SourcePosition position = failure.position();
    return position == null
        ? failure
        : new WeirException(
            failure.code(),
            String.valueOf(failure.getMessage()),
            failure.hint(),
            findWritten(position),
            failure);
  }

  private @Nullable SourcePosition findWritten(SourcePosition position) {
    StatementSource source = new StatementSource(written);
    int offset = new StatementSource(sql()).offset(position);
    int start = edited.toOriginal(offset);
    int length = Math.min(position.length(), sql().length() - offset);
    if (written.regionMatches(true, start, sql(), offset, length)) {
      return source.position(start, length);
    }
    // A rewritten query has lost its positions, but a name that occurs once identifies its own.
    for (Token name : TokenSpan.of(sql(), offset, NAME_TOKENS)) {
      List<Token> matches =
          SqlLexer.stream(written)
              .filter(token -> token.start() >= start && token.isNamed(name.value()))
              .limit(2)
              .toList();
      if (name.isName() && name.start() < offset + length && matches.size() == 1) {
        return source.position(matches.getFirst().start(), matches.getFirst().length());
      }
    }
    return null;
  }
}
