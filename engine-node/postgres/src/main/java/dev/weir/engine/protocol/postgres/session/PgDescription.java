package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.types.PgType;
import java.util.List;

/**
 * The parameters and result of a statement, determined without running it.
 *
 * @param parameterTypes the inferred types of {@code $1}, {@code $2} and so on; missing entries are
 *     {@code text}
 * @param columns the result columns; ignored if the statement's kind returns no rows
 * @param warnings about the inferred types
 */
public record PgDescription(
    List<PgType> parameterTypes, List<PgColumn> columns, List<String> warnings) {
  public PgDescription(List<PgType> parameterTypes, List<PgColumn> columns) {
    this(parameterTypes, columns, List.of());
  }
}
