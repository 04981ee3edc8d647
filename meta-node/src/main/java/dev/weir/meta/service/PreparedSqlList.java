package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.PreparedSql;
import dev.weir.meta.state.v1.SessionRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A working copy of one session's prepared statements. Bounded. Not thread-safe. */
final class PreparedSqlList {
  private static final int STATEMENTS_MAX = 100;

  /** Every statement of the session reads the record that holds them. */
  private static final int KIBIBYTES_MAX = 256;

  private final Map<String, SessionRecord.Statement> statements = new LinkedHashMap<>();

  PreparedSqlList(List<SessionRecord.Statement> stored) {
    stored.forEach(statement -> statements.put(statement.getName(), statement));
  }

  List<SessionRecord.Statement> list() {
    return List.copyOf(statements.values());
  }

  boolean isEmpty() {
    return statements.isEmpty();
  }

  PreparedSql load(String name) {
    SessionRecord.Statement found = statements.get(name);
    if (found == null) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "the prepared statement " + name + " does not exist",
          "Run PREPARE in this session. Prepared statements end with the session's idle timeout.");
    }
    return PreparedSql.newBuilder()
        .setName(name)
        .setSql(found.getSql())
        .setDialect(found.getDialect())
        .build();
  }

  void put(PreparedSql added) {
    statements.put(
        added.getName(),
        SessionRecord.Statement.newBuilder()
            .setName(added.getName())
            .setSql(added.getSql())
            .setDialect(added.getDialect())
            .build());
    long bytes =
        statements.values().stream().mapToLong(SessionRecord.Statement::getSerializedSize).sum();
    if (statements.size() > STATEMENTS_MAX || bytes > KIBIBYTES_MAX * 1024L) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a session can have at most %d prepared statements, with %d KiB of text"
              .formatted(STATEMENTS_MAX, KIBIBYTES_MAX),
          "Run DEALLOCATE for those that are no longer needed.");
    }
  }

  void remove(String name) {
    statements.remove(load(name).getName());
  }

  void clear() {
    statements.clear();
  }
}
