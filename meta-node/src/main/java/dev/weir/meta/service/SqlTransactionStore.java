package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.TransactionIds;
import dev.weir.contracts.meta.v1.AddTransactionNoteRequest;
import dev.weir.contracts.meta.v1.CommitTransactionRequest;
import dev.weir.contracts.meta.v1.ListTransactionSnapshotsResponse;
import dev.weir.contracts.meta.v1.PreparedTransaction;
import dev.weir.contracts.meta.v1.RollbackTransactionResponse;
import dev.weir.contracts.meta.v1.RollbackTransactionResponse.Outcome;
import dev.weir.contracts.meta.v1.Scope;
import dev.weir.contracts.meta.v1.TransactionNote;
import dev.weir.meta.catalog.PublishedVersions;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord.Relation;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Begins, commits and rolls back SQL transactions. Thread-safe. */
public final class SqlTransactionStore {
  /** Maximum number of open transactions per user. */
  static final int OPEN_MAX = 200;

  /** Maximum size of a transaction's notes, which are stored as one record. */
  private static final int NOTES_BYTES_MAX = 512 * 1024;

  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;
  private final ScopeStore scopes;
  private final ScopeCleaner cleaner;
  private final Clock clock;

  public SqlTransactionStore(MetaLog log, ScopeStore scopes, ScopeCleaner cleaner, Clock clock) {
    this.log = log;
    this.scopes = scopes;
    this.cleaner = cleaner;
    this.clock = clock;
  }

  /** Opens a transaction and returns its ID. */
  String begin(Scope scope) {
    long now = clock.millis();
    String id = TransactionIds.create(now);
    log.read(
            view -> {
              String userId = scopes.userId(view, scope);
              requireCapacity(view, StateKeys.sqlTransaction(scope.getTenant(), userId, ""));
              long timeout = ScopeTimeouts.load(view).transactionMillis();
              return ConditionalWrite.of(scope.getTenant())
                  .put(
                      StateKeys.sqlTransaction(scope.getTenant(), userId, id),
                      SqlTransactionRecord.newBuilder()
                          .setSession(scope.getSession())
                          .setExpiresMillis(ScopeTimeouts.renewed(0, now, timeout))
                          .build());
            })
        .commit(log);
    return id;
  }

  private static void requireCapacity(StateView view, byte[] prefix) {
    if (view.scan(prefix, FROM_FIRST, OPEN_MAX).size() == OPEN_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a user can have at most " + OPEN_MAX + " open transactions",
          "End other transactions with COMMIT or ROLLBACK, or wait until they time out.");
    }
  }

  /** Returns the snapshots of a table that open transactions read. */
  ListTransactionSnapshotsResponse listSnapshots(String tableUuid) {
    ListTransactionSnapshotsResponse.Builder response =
        ListTransactionSnapshotsResponse.newBuilder();
    List<StateView.Entry> page = List.of();
    do {
      byte[] after = page.isEmpty() ? FROM_FIRST : page.getLast().key();
      page = log.read(view -> view.scan(StateKeys.sqlTransactions(), after, OPEN_MAX));
      page.stream()
          .map(entry -> RecordParser.parse(entry, SqlTransactionRecord.parser()))
          .flatMap(transaction -> transaction.getRelationsList().stream())
          .map(SqlTransactionRecord.Relation::getBase)
          .filter(base -> base.getUuid().equals(tableUuid) && base.hasSnapshotId())
          .forEach(base -> response.addSnapshotIds(base.getSnapshotId()));
    } while (page.size() == OPEN_MAX);
    return response.build();
  }

  /** Stores a note and returns whether its lineage was omitted because of the size limit. */
  boolean addNote(AddTransactionNoteRequest request) {
    byte[] transaction = scopes.call(request.getScope(), ScopeState::key);
    byte[] key = StateKeys.notesOf(transaction);
    return WriteConflictException.retry(
        "the transaction",
        () -> {
          Versioned<byte[]> stored = log.read(view -> view.find(key));
          PreparedTransaction notes = notes(stored);
          TransactionNote note = request.getNote();
          boolean full =
              note.getSearchedTable().isEmpty()
                  && notes.getSerializedSize() + note.getSerializedSize() > NOTES_BYTES_MAX;
          boolean repeated = isRepeated(note, notes.getNotesList());
          boolean firstAudited = note.getAudited() && !isAudited(notes);
          if (full || repeated) {
            note = TransactionNote.newBuilder().setAudited(true).build();
          }
          if (firstAudited || !(full || repeated)) {
            WriteConflictException.requireUnchanged(
                    ConditionalWrite.of(request.getScope().getTenant()), key, stored)
                .requirePresent(transaction, Scopes::transactionNotFound)
                .put(key, notes.toBuilder().addNotes(note).build())
                .commit(log);
          }
          return full && !repeated;
        });
  }

  private static boolean isRepeated(TransactionNote note, List<TransactionNote> earlier) {
    if (!note.getSearchedTable().isEmpty()) {
      return earlier.contains(note);
    }
    if (note.getBarrier()) {
      return false;
    }
    return note.getLineage().isEmpty()
        || earlier.reversed().stream()
            .takeWhile(other -> !other.getBarrier())
            .anyMatch(other -> other.getLineage().equals(note.getLineage()));
  }

  private static boolean isAudited(PreparedTransaction notes) {
    return notes.getNotesList().stream().anyMatch(TransactionNote::getAudited);
  }

  /** Parses the record of notes, which is a prepared transaction without other fields. */
  private static PreparedTransaction notes(@Nullable Versioned<byte[]> stored) {
    return stored == null
        ? PreparedTransaction.getDefaultInstance()
        : RecordParser.parse(stored.value(), PreparedTransaction.parser());
  }

  PreparedTransaction prepare(Scope scope) {
    return scopes.call(
        scope,
        state -> {
          PreparedTransaction.Builder prepared =
              notes(state.view().find(StateKeys.notesOf(state.key()))).toBuilder();
          state
              .overlay()
              .changed()
              .forEach(each -> prepared.addChanges(change(state.overlay(), each)));
          state.overlay().used().forEach(each -> prepared.addUsed(each.getStaged().getUuid()));
          return prepared.setRevision(state.revision()).build();
        });
  }

  private static PreparedTransaction.Change change(CatalogOverlay overlay, Relation relation) {
    overlay.requirePresent(relation);
    List<String> name = relation.hasBase() ? relation.getBaseNameList() : relation.getNameList();
    PreparedTransaction.Change.Builder change =
        PreparedTransaction.Change.newBuilder().setName(ScopedNames.message(name));
    CatalogOverlay.Live live = relation.hasBase() ? overlay.findLive(name) : null;
    if (live != null) {
      change
          .setBase(ScopedNames.pointer(relation.getBase()))
          .setLive(ScopedNames.pointer(live.record()));
    }
    if (relation.getNameCount() > 0) {
      change.setStaged(ScopedNames.pointer(relation.getStaged()));
    }
    return change
        .setAltered(relation.getAltered())
        .setSuperseded(RebuiltTables.isSuperseded(relation, overlay.used()))
        .build();
  }

  /** Returns false, and leaves the transaction open, if it must be prepared again. */
  boolean commit(CommitTransactionRequest request) {
    for (CommitTransactionRequest.Change change : request.getChangesList()) {
      if (change.hasPointer()) {
        scopes.requireInWarehouse(request.getScope(), change.getPointer().getMetadataLocation());
      }
    }
    if (!scopes.call(request.getScope(), state -> isCurrent(state, request))) {
      return false;
    }
    PublishedVersions versions =
        PublishedVersions.write(
            scopes.context(request.getScope()),
            request.getChangesList().stream()
                .map(
                    change ->
                        new PublishedVersions.Source(
                            change.getExpectedLocation(), ScopedNames.record(change.getPointer())))
                .toList());
    boolean committed;
    try {
      committed =
          scopes.call(
              request.getScope(),
              state -> {
                boolean current = isCurrent(state, request);
                if (current) {
                  state.publish(versions.records());
                }
                return current;
              });
    } catch (WeirException failure) {
      if (failure.code() != ErrorCode.COMMIT_STATE_UNKNOWN) {
        versions.abandon();
      }
      throw failure;
    }
    if (committed) {
      versions.finish();
    } else {
      versions.abandon();
    }
    return committed;
  }

  private static boolean isCurrent(ScopeState state, CommitTransactionRequest request) {
    CatalogOverlay overlay = state.overlay();
    List<String> live =
        overlay.changed().stream()
            .map(relation -> change(overlay, relation).getLive().getMetadataLocation())
            .toList();
    return state.revision() == request.getRevision()
        && live.equals(
            request.getChangesList().stream()
                .map(CommitTransactionRequest.Change::getExpectedLocation)
                .toList());
  }

  RollbackTransactionResponse rollback(Scope scope) {
    String userId = log.read(view -> scopes.userId(view, scope));
    byte[] key = StateKeys.sqlTransaction(scope.getTenant(), userId, scope.getTransaction());
    boolean audited = isAudited(notes(log.read(view -> view.find(StateKeys.notesOf(key)))));
    RollbackTransactionResponse.Builder response = RollbackTransactionResponse.newBuilder();
    if (cleaner.rollBack(key, Long.MAX_VALUE)) {
      return response.setOutcome(Outcome.ROLLED_BACK).setAudited(audited).build();
    }
    byte[] commit =
        StateKeys.request(scope.getTenant(), ScopeState.commitId(userId, scope.getTransaction()));
    boolean committed = log.read(view -> view.find(commit) != null);
    return response.setOutcome(committed ? Outcome.COMMITTED : Outcome.OUTCOME_UNSPECIFIED).build();
  }
}
