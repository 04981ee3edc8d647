package dev.weir.meta.service;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Scope;
import dev.weir.meta.catalog.CatalogCommit;
import dev.weir.meta.catalog.CatalogContext;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.SessionRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord.Relation;
import dev.weir.meta.stream.LogFence;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A working copy of a scope's transaction and temporary tables. It is loaded and changed within one
 * read of the state, and saved after the read with compare-and-swap. A scope without a transaction
 * gets an empty one that is never stored. Not thread-safe.
 */
final class ScopeState {
  /** Maximum number of temporary tables per session. */
  static final int TEMPORARY_TABLES_MAX = 100;

  /**
   * Maximum number of sessions with temporary tables per user, and of those with prepared
   * statements.
   */
  static final int SESSIONS_MAX = 200;

  /** Maximum number of a user's sessions, including expired ones, that the limit is checked on. */
  private static final int SESSIONS_SCANNED_MAX = 10_000;

  private final StateView view;
  private final CatalogContext context;
  private final String userId;
  private final long now;
  private final Scope scope;
  private final ScopeTimeouts timeouts;
  private final @Nullable Versioned<byte[]> stored;
  private final SqlTransactionRecord before;
  private final SqlTransactionRecord.Builder transaction;
  private final DiscardedFolders discarded = new DiscardedFolders();
  private final TemporaryTables temporary;
  private final CatalogOverlay overlay;
  private @Nullable CatalogCommit commit;
  private List<LogFence> fences = List.of();

  /**
   * Loads the scope.
   *
   * @throws WeirException TRANSACTION_NOT_FOUND
   */
  ScopeState(StateView view, CatalogContext context, String userId, Scope scope, long now) {
    this.view = view;
    this.context = context;
    this.userId = userId;
    this.scope = scope;
    this.now = now;
    this.timeouts = ScopeTimeouts.load(view);
    this.stored = inTransaction() ? view.find(key()) : null;
    this.before =
        stored == null
            ? SqlTransactionRecord.newBuilder().setSession(scope.getSession()).build()
            : RecordParser.parse(stored.value(), SqlTransactionRecord.parser());
    if (inTransaction() && before.getExpiresMillis() <= now) {
      throw Scopes.transactionNotFound();
    }
    this.transaction = before.toBuilder();
    byte[] session = StateKeys.session(context.tenant(), userId, before.getSession());
    this.temporary = new TemporaryTables(session, view.find(session), now, discarded);
    this.overlay = new CatalogOverlay(view, context.tenant(), temporary, transaction, discarded);
  }

  /** Returns the idempotency key of a transaction's commit, by which its outcome is remembered. */
  static String commitId(String userId, String transaction) {
    return "commit/" + userId + "/" + transaction;
  }

  boolean inTransaction() {
    return !scope.getTransaction().isEmpty();
  }

  /** Returns the key of the transaction. */
  byte[] key() {
    return StateKeys.sqlTransaction(context.tenant(), userId, scope.getTransaction());
  }

  StateView view() {
    return view;
  }

  CatalogOverlay overlay() {
    return overlay;
  }

  TemporaryTables temporary() {
    return temporary;
  }

  ScopeTimeouts timeouts() {
    return timeouts;
  }

  long revision() {
    return transaction.getRevision();
  }

  /** Completes a change of the overlay. Without a transaction, the change is published. */
  void changed() {
    transaction.setRevision(revision() + 1);
    if (!inTransaction()) {
      publish(overlay.changed().stream().map(Relation::getStaged).toList());
    }
  }

  /**
   * Makes {@link #save} publish the overlay and end the transaction.
   *
   * @param records the version to publish for each of the overlay's changed relations
   */
  void publish(List<RelationRecord> records) {
    CatalogCommit catalog = new CatalogCommit(context, userId);
    overlay.droppedNamespaces().addTo(catalog);
    overlay.newNamespaces().forEach(catalog::addNamespace);
    // A grant on a name that has lost its relation would pass to the next relation of that name.
    overlay.used().stream()
        .filter(each -> each.getNameCount() > 0 && overlay.privileges().affects(each.getNameList()))
        .forEach(overlay::requirePresent);
    overlay.privileges().addTo(catalog);
    List<Relation> changed = overlay.changed();
    fences = RebuiltTables.fences(view, context.tenant(), changed);
    List<CatalogOverlay.@Nullable Live> lives =
        changed.stream()
            .map(each -> each.hasBase() ? overlay.findLive(each.getBaseNameList()) : null)
            .toList();
    for (Relation relation : changed) {
      if (ScopedNames.isTemporary(relation.getBaseNameList())) {
        temporary.remove(relation.getBaseNameList().getLast());
      }
    }
    for (int i = 0; i < changed.size(); i++) {
      Relation relation = changed.get(i);
      CatalogOverlay.Live live = lives.get(i);
      List<String> from = List.copyOf(relation.getBaseNameList());
      List<String> to = List.copyOf(relation.getNameList());
      RelationRecord record = to.isEmpty() && live != null ? live.record() : records.get(i);
      if (!record.equals(relation.getStaged())
          && !relation.getBase().equals(relation.getStaged())) {
        discarded.addStaging(relation.getStaged());
      }
      if (ScopedNames.isTemporary(to)) {
        publishTemporary(to, record);
      } else if (ScopedNames.isTemporary(from)) {
        discarded.addRelation(record);
      } else {
        long changedAt = live == null ? 0 : live.changedAt();
        catalog.add(new CatalogCommit.Change(from, changedAt, to, record, relation.getPurge()));
      }
    }
    commit = catalog;
  }

  private void publishTemporary(List<String> name, RelationRecord record) {
    if (overlay.findLive(name) != null) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          "another statement of the session created " + ScopedNames.text(name),
          "Nothing was committed. Run the transaction again from BEGIN.");
    }
    temporary.put(name.getLast(), record);
  }

  /** Throws unless the session may have another temporary table. */
  void requireTemporaryCapacity() {
    if (before.getSession().isEmpty()) {
      throw new WeirException(ErrorCode.BAD_REQUEST, "a temporary table needs a session");
    }
    long count = temporary.list().size();
    for (Relation relation : overlay.used()) {
      count += ScopedNames.isTemporary(relation.getNameList()) ? 1 : 0;
      count -= ScopedNames.isTemporary(relation.getBaseNameList()) ? 1 : 0;
    }
    if (count >= TEMPORARY_TABLES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a session can have at most " + TEMPORARY_TABLES_MAX + " temporary tables",
          "Drop the temporary tables that are no longer needed, or run DISCARD TEMP.");
    }
    if (temporary.list().isEmpty()
        && countSessions(
                session ->
                    session.getTablesList().stream().anyMatch(SessionRecord.Table::hasPointer))
            >= SESSIONS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a user can have temporary tables in at most " + SESSIONS_MAX + " sessions",
          "Close other sessions, or wait until their temporary tables expire.");
    }
  }

  /** Throws unless the session may have prepared statements. */
  void requirePreparedCapacity() {
    if (temporary.prepared().isEmpty()
        && countSessions(session -> session.getStatementsCount() > 0) >= SESSIONS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a user can have prepared statements in at most " + SESSIONS_MAX + " sessions",
          "Run DEALLOCATE ALL in other sessions, or wait until their statements expire.");
    }
  }

  private long countSessions(Predicate<SessionRecord> counted) {
    byte[] prefix = StateKeys.session(context.tenant(), userId, "");
    return view.scan(prefix, new byte[0], SESSIONS_SCANNED_MAX).stream()
        .map(entry -> RecordParser.parse(entry, SessionRecord.parser()))
        .filter(session -> session.getExpiresMillis() > now)
        .filter(counted)
        .count();
  }

  /**
   * Renews the scope and writes what has changed, as at most one log entry.
   *
   * @return whether folders were discarded
   * @throws WriteConflictException if a record has changed since it was loaded
   */
  boolean save() {
    ConditionalWrite write =
        commit != null && inTransaction()
            ? ConditionalWrite.of(
                context.tenant(),
                new ConditionalWrite.RequestId(
                    commitId(userId, scope.getTransaction()), ByteString.EMPTY))
            : ConditionalWrite.of(context.tenant());
    temporary.renew(now, timeouts);
    boolean changed = temporary.saveTo(write);
    changed |= inTransaction() && saveTransaction(write);
    discarded.saveTo(write);
    fences.forEach(fence -> fence.addTo(write, WriteConflictException::new));
    if (commit != null && !commit.commit(write)) {
      throw new WriteConflictException();
    }
    if (commit == null && changed) {
      write.commit(context.log());
    }
    return !discarded.isEmpty();
  }

  private boolean saveTransaction(ConditionalWrite write) {
    SqlTransactionRecord after =
        transaction
            .setExpiresMillis(
                ScopeTimeouts.renewed(before.getExpiresMillis(), now, timeouts.transactionMillis()))
            .build();
    if (commit == null && after.equals(before)) {
      return false;
    }
    WriteConflictException.requireUnchanged(write, key(), stored);
    if (commit == null) {
      write.put(key(), after);
    } else {
      write.delete(key()).delete(StateKeys.notesOf(key()));
    }
    return true;
  }
}
