package dev.weir.engine.dialect;

import dev.weir.sql.EditedText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement in PostgreSQL's dialect with its equivalent in DuckDB's. Immutable.
 *
 * @param written null for a query
 * @param edited the translation
 * @param warnings the differences from PostgreSQL that remain
 */
public record TranslatedStatement(
    @Nullable WrittenCommand written, EditedText edited, List<String> warnings) {
  /** Returns the statement in DuckDB's dialect. */
  public String sql() {
    return edited.text();
  }

  /** Returns whether this is a query, or a write whose rows the engine of its cluster computes. */
  public boolean evaluatesQuery() {
    return written == null || written.command().descriptor().execution().queryOnTrino();
  }
}
