package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.engine.analyzer.command.Descriptor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps passwords out of query statuses and the query history. No valid Weir statement contains a
 * password, but users may include one by mistake, for example in CREATE CONNECTION or in another
 * database's syntax.
 */
final class CredentialRedactor {

  private static final String MARK = "<redacted>";

  /** Ends at a semicolon, because the later statements of a script may be of any kind. */
  private static final Pattern DATA_STATEMENT =
      Pattern.compile(
          "^[\\s(]*+(SELECT|WITH|FROM|VALUES|INSERT|UPDATE|DELETE|MERGE|EXPLAIN)\\b[^;]*+",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern KEYWORD =
      Pattern.compile(
          "\\b(connection|stream|attach|identified)\\b|secret|password|credential|access_key",
          Pattern.CASE_INSENSITIVE);

  /**
   * Matches the first point in a statement at which a password could begin, such as a quote, an
   * equals sign or the word PASSWORD. The statement need not be valid SQL.
   */
  private static final Pattern VALUE =
      Pattern.compile("['$({=]|://|(?<=password|identified)\\b", Pattern.CASE_INSENSITIVE);

  private CredentialRedactor() {}

  /**
   * If the statement may contain a password, returns only the text before its first literal or
   * other value. Otherwise returns the statement unchanged.
   *
   * @param history null if the statement has not been parsed
   */
  static String redact(String sql, Descriptor.@Nullable History history, QueryState state) {
    boolean suspect =
        history == null
            ? state.isFinal()
                && KEYWORD.matcher(DATA_STATEMENT.matcher(sql).replaceFirst("")).find()
            : history == Descriptor.History.REDACTED && state != QueryState.SUCCEEDED;
    if (!suspect) {
      return sql;
    }
    Matcher value = VALUE.matcher(sql);
    return value.find() ? sql.substring(0, value.start()).stripTrailing() + " " + MARK : sql;
  }

  /**
   * Returns the status to store in the history, without an error message that might quote the
   * redacted part of the statement.
   */
  static QueryStatus redactError(QueryStatus status, String sql) {
    ErrorBody.Detail error = status.error();
    if (error == null
        || status.sql().equals(sql)
        || error.code().equals(ErrorCode.PERMISSION_DENIED.name())) {
      return status;
    }
    return status.withText(
        status.sql(),
        new ErrorBody.Detail(
            error.code(),
            "The error message is not recorded, because the statement may contain a password.",
            "Run the statement again to see the error. Store connection passwords in a "
                + "secret, not in SQL.",
            null,
            null,
            null,
            error.queryId()));
  }
}
