package dev.weir.contracts.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.contracts.filter.TableRoles;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The description of a statement, determined without running it.
 *
 * @param kind {@code SELECT}, {@code INSERT} and so on
 * @param columns the result columns
 * @param parameterTypes SQL types of the parameters, in order; {@code UNKNOWN} if the engine cannot
 *     infer a type
 * @param tables the tables that it reads, as {@code namespace.table}, with views expanded to their
 *     base tables
 * @param tableColumns for each of those tables, the columns that the result may depend on; null if
 *     unknown
 * @param effect not part of the REST API
 * @param resultKey a digest of everything that the result now depends on; null unless the result is
 *     cacheable and the origin is {@link Origin#EXPORT}. Not part of the REST API
 * @param tableRoles how a dashboard's filters would apply to each table and view; empty unless the
 *     origin is a dashboard. Not part of the REST API
 * @param guesses the parameters whose type is a guess, by one-based number; empty unless the origin
 *     is a SQL driver. Not part of the REST API
 */
public record StatementDescription(
    String kind,
    List<ResultColumn> columns,
    List<String> parameterTypes,
    List<String> tables,
    @Nullable Map<String, List<String>> tableColumns,
    StatementEffect effect,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String resultKey,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<TableRoles> tableRoles,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<Integer, TypeGuess> guesses) {
  /** Accepts null collections, because the JSON omits empty ones. */
  public StatementDescription {
    tableRoles = tableRoles == null ? List.of() : tableRoles;
    guesses = guesses == null ? Map.of() : guesses;
  }

  /** Creates a description without a result key. */
  public StatementDescription(
      String kind,
      List<ResultColumn> columns,
      List<String> parameterTypes,
      List<String> tables,
      @Nullable Map<String, List<String>> tableColumns,
      StatementEffect effect) {
    this(kind, columns, parameterTypes, tables, tableColumns, effect, null, List.of(), Map.of());
  }

  public StatementDescription withResultKey(@Nullable String key) {
    return new StatementDescription(
        kind, columns, parameterTypes, tables, tableColumns, effect, key, tableRoles, guesses);
  }

  public StatementDescription withTableRoles(List<TableRoles> roles) {
    return new StatementDescription(
        kind, columns, parameterTypes, tables, tableColumns, effect, resultKey, roles, guesses);
  }

  public StatementDescription withGuesses(Map<Integer, TypeGuess> found) {
    return new StatementDescription(
        kind, columns, parameterTypes, tables, tableColumns, effect, resultKey, tableRoles, found);
  }
}
