package dev.weir.engine.dialect;

import dev.weir.sql.EditedText;
import java.util.List;

/**
 * A statement in PostgreSQL's dialect with its equivalent in DuckDB's. Immutable.
 *
 * @param edited the translation
 * @param warnings the differences from PostgreSQL that remain
 * @param evaluatesQuery whether this is a query, or a write whose rows the engine of its cluster
 *     computes
 */
public record TranslatedStatement(
    EditedText edited, List<String> warnings, boolean evaluatesQuery) {
  /** Returns the statement in DuckDB's dialect. */
  public String sql() {
    return edited.text();
  }
}
