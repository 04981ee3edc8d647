package dev.weir.content.dependency;

import dev.weir.content.dependency.ContentStatements.Statement;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.StatementDescription;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Predicts whether a change breaks one query, by describing it before and after. Thread-safe.
 *
 * @param removal null if the change is in the statements themselves
 */
record QueryBreakage(QueryGateway gateway, @Nullable Removal removal) {
  /** A star in a select list, which depends on every column. */
  private static final Pattern STAR = Pattern.compile("(?i)(?:select|[.,])\\s*\\*");

  /**
   * Predicts the effect on one query.
   *
   * @param restricted whether a missing table may be one that the author cannot see
   */
  Effect predict(Statement current, Statement changed, boolean reads, boolean restricted) {
    boolean predicted = true;
    try {
      QueryRequest request = changed.request().get();
      // Describing a PIVOT reads rows, which must not happen on behalf of a change.
      if (StatusText.mayPivot(request.sql())) {
        return predictUnanalyzed(request.sql(), reads);
      }
      if (changed.accepts(
          removal == null ? gateway.describe(request) : gateway.describeAfter(removal, request))) {
        return Effect.NONE;
      }
    } catch (WeirException e) {
      predicted = !isInconclusive(e);
    }
    try {
      QueryRequest request = current.request().get();
      Optional<Removal> undo = Optional.ofNullable(removal).flatMap(Removal::findUndo);
      if (undo.isPresent() && !predicted) {
        return predictUnanalyzed(request.sql(), reads);
      }
      // A replacement may have taken effect already.
      StatementDescription description =
          undo.isEmpty() ? gateway.describe(request) : gateway.describeAfter(undo.get(), request);
      if (!current.accepts(description)) {
        return Effect.NONE;
      }
      if (predicted) {
        return Effect.CERTAIN;
      }
      return mayUse(request.sql(), description) ? Effect.POSSIBLE : Effect.NONE;
    } catch (WeirException e) {
      boolean denied =
          e.code() == ErrorCode.PERMISSION_DENIED || e.code() == ErrorCode.TABLE_NOT_FOUND;
      // A query that is invalid already is not broken by this change.
      return e.code().httpStatus() >= 500 || (restricted && reads && denied)
          ? Effect.POSSIBLE
          : Effect.NONE;
    }
  }

  private static boolean isInconclusive(WeirException failure) {
    return failure.code().httpStatus() >= 500
        || failure.code() == ErrorCode.STATEMENT_NOT_SUPPORTED;
  }

  private Effect predictUnanalyzed(String sql, boolean reads) {
    boolean mayUse =
        removal == null
            || ((reads || mentions(sql, removal.relations()))
                && (removal.removesRelations()
                    || mentions(sql, removal.columns().keySet())
                    || (removal.replacement() != null && STAR.matcher(sql).find())));
    return mayUse ? Effect.POSSIBLE : Effect.NONE;
  }

  /** Falls back on lineage for a write or a Trino query. */
  private boolean mayUse(String sql, StatementDescription description) {
    if (removal == null) {
      return true;
    }
    if (Collections.disjoint(description.tables(), removal.relations())
        && !mentions(sql, removal.relations())) {
      return false;
    }
    Map<String, List<String>> columns = description.tableColumns();
    return removal.removesRelations()
        || (columns == null
            ? mentions(sql, removal.columns().keySet())
            : removal.relations().stream()
                .flatMap(table -> columns.getOrDefault(table, List.of()).stream())
                .anyMatch(column -> !removal.findNewName(column).equals(Optional.of(column))));
  }

  static String unqualified(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** Returns whether the text contains one of the names, without its qualifier, as a word. */
  static boolean mentions(String text, Collection<String> names) {
    return names.stream()
        .map(name -> Pattern.quote(unqualified(name)))
        // In a stored resource, a line break or tab before the name is escaped.
        .map(name -> Pattern.compile("(?iu)(?:(?<!\\w)|(?<=\\\\[nrt]))" + name + "(?!\\w)"))
        .anyMatch(word -> word.matcher(text).find());
  }
}
