package dev.weir.database.activity;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.QueryStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A table that stores a part of the query history. Implementations are stateless. */
interface HistoryTable {
  /** Stores the statements of a tenant that are not stored yet, and returns them. */
  List<FinishedQuery> insertNew(Connection connection, String tenant, List<FinishedQuery> queries)
      throws SQLException;

  /**
   * Lists the newest {@code limit} statements that the caller may see, in any order. May also
   * return older statements.
   */
  List<QueryStatus> list(Connection connection, Caller caller, int limit) throws SQLException;

  /** Returns a statement if the caller may see it. */
  Optional<QueryStatus> find(Connection connection, Caller caller, String id) throws SQLException;

  /** Deletes a tenant's oldest statements, retaining at least {@code retained}. */
  void prune(Connection connection, String tenant, int retained) throws SQLException;
}
