package dev.weir.meta.service;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.SessionRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A working copy of one session's temporary tables, whose names ignore case. Its prepared
 * statements share their record and their expiry. Not thread-safe.
 *
 * <p>An expired table leaves its name behind. Otherwise the session's next statement would silently
 * use the permanent table that the temporary table was shadowing.
 */
final class TemporaryTables {
  /** How long the names of expired tables are retained while the session is idle. */
  private static final Duration EXPIRED_NAMES = Duration.ofDays(7);

  private final byte[] key;
  private final @Nullable Versioned<byte[]> stored;
  private final SessionRecord before;
  private final List<SessionRecord.Table> tables;
  private final DiscardedFolders discarded;
  private final PreparedSqlList prepared;
  private long expires;

  /** Reads the stored record and applies its expiry. */
  TemporaryTables(
      byte[] key, @Nullable Versioned<byte[]> stored, long now, DiscardedFolders discarded) {
    this.key = key;
    this.stored = stored;
    this.before =
        stored == null
            ? SessionRecord.getDefaultInstance()
            : RecordParser.parse(stored.value(), SessionRecord.parser());
    this.tables = new ArrayList<>(before.getTablesList());
    this.discarded = discarded;
    this.expires = before.getExpiresMillis();
    this.prepared = new PreparedSqlList(expires <= now ? List.of() : before.getStatementsList());
    if (expires <= now && list().isEmpty() && before.getStatementsCount() == 0) {
      tables.clear();
    } else if (expires <= now) {
      list().forEach(table -> discarded.addRelation(table.getPointer()));
      tables.replaceAll(table -> table.toBuilder().clearPointer().build());
      expires = now + EXPIRED_NAMES.toMillis();
    }
  }

  PreparedSqlList prepared() {
    return prepared;
  }

  /** Returns the tables that have not expired. */
  List<SessionRecord.Table> list() {
    return tables.stream().filter(SessionRecord.Table::hasPointer).toList();
  }

  /** Returns the table of this name, which has no pointer if it has expired. */
  SessionRecord.@Nullable Table find(String name) {
    return tables.stream()
        .filter(table -> table.getName().equalsIgnoreCase(name))
        .findFirst()
        .orElse(null);
  }

  void put(String name, RelationRecord pointer) {
    remove(name);
    tables.add(SessionRecord.Table.newBuilder().setName(name).setPointer(pointer).build());
  }

  /** Removes a name without deleting files. */
  void remove(String name) {
    tables.removeIf(table -> table.getName().equalsIgnoreCase(name));
  }

  void discardAll() {
    list().forEach(table -> discarded.addRelation(table.getPointer()));
    tables.clear();
  }

  void renew(long now, ScopeTimeouts timeouts) {
    long timeout =
        list().isEmpty() && prepared.isEmpty()
            ? EXPIRED_NAMES.toMillis()
            : timeouts.temporaryTableMillis();
    expires = ScopeTimeouts.renewed(expires, now, timeout);
  }

  /** Adds the changes to {@code write} and returns whether there are any. */
  boolean saveTo(ConditionalWrite write) {
    boolean empty = tables.isEmpty() && prepared.isEmpty();
    boolean unchanged =
        tables.equals(before.getTablesList())
            && prepared.list().equals(before.getStatementsList())
            && (empty || expires == before.getExpiresMillis());
    if (unchanged) {
      return false;
    }
    WriteConflictException.requireUnchanged(write, key, stored);
    if (empty) {
      write.delete(key);
    } else {
      write.put(
          key,
          SessionRecord.newBuilder()
              .setExpiresMillis(expires)
              .addAllTables(tables)
              .addAllStatements(prepared.list())
              .build());
    }
    return true;
  }
}
