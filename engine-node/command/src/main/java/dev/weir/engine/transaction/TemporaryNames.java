package dev.weir.engine.transaction;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** Checks the use of the namespace of temporary tables. Stateless. */
public final class TemporaryNames {
  private TemporaryNames() {}

  /** Refuses to create a temporary table for a request without a session. */
  public static void requireSession(TableIdentifier table, QueryContext context) {
    if (isTemporary(TableAccess.qualified(table, context).namespace())
        && !Scopes.has(context.caller())) {
      throw needsSession("CREATE TEMP TABLE");
    }
  }

  static WeirException needsSession(String statement) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        statement + " needs a session, and this request has none",
        "Use the CLI, the console or Flight SQL, or send a session ID with the request.");
  }

  /** Refuses the temporary namespace for an object that is not a table. */
  public static void requirePermanent(Namespace namespace) {
    if (isTemporary(namespace)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the namespace " + Scopes.TEMPORARY + " is reserved for temporary tables",
          "Choose another namespace.");
    }
  }

  private static boolean isTemporary(Namespace namespace) {
    return Scopes.isTemporary(List.of(namespace.levels()));
  }
}
