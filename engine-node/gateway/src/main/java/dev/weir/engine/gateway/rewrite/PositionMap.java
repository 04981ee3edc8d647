package dev.weir.engine.gateway.rewrite;

import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.StatementSource;
import dev.weir.engine.analyzer.parse.SourceText;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maps the positions in a rewritten statement to the text that the user wrote. Immutable.
 *
 * @param edited the edits of all rewrites so far
 * @param reprinted whether a query was printed from its syntax tree, and has lost its positions
 */
record PositionMap(String written, EditedText edited, boolean reprinted) {
  /** The tokens of {@code namespace.name}. */
  private static final int NAME_TOKENS = 3;

  static PositionMap of(String written) {
    return new PositionMap(written, EditedText.of(written, List.of()), false);
  }

  PositionMap then(EditedText next, boolean printed) {
    return new PositionMap(written, edited.then(next), reprinted || printed);
  }

  /** Moves the position of a failure to the user's text, or removes it if it has no equivalent. */
  WeirException locate(WeirException failure) {
    SourcePosition position = failure.position();
    return position == null || written.equals(edited.text())
        ? failure
        : new WeirException(
            failure.code(),
            String.valueOf(failure.getMessage()),
            failure.hint(),
            findWritten(position),
            failure);
  }

  private @Nullable SourcePosition findWritten(SourcePosition position) {
    String sql = edited.text();
    int offset = new StatementSource(sql).offset(position);
    int length = Math.min(position.length(), sql.length() - offset);
    int start = edited.toOriginal(offset);
    SourceText source = new SourceText(written);
    if (written.regionMatches(true, start, sql, offset, length)) {
      return source.position(start, start + length);
    }
    if (!reprinted) {
      return source.position(start, edited.toOriginal(offset + length));
    }
    // A name that occurs once identifies its own position.
    for (Token name : TokenSpan.of(sql, offset, NAME_TOKENS)) {
      List<Token> matches =
          SqlLexer.stream(written)
              .filter(token -> token.start() >= start && token.isNamed(name.value()))
              .limit(2)
              .toList();
      if (name.isName() && name.start() < offset + length && matches.size() == 1) {
        return source.position(matches.getFirst().start(), matches.getFirst().end());
      }
    }
    return null;
  }
}
