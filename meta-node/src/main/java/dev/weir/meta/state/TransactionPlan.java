package dev.weir.meta.state;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.weir.meta.state.v1.Condition;
import dev.weir.meta.state.v1.Counters;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Request;
import dev.weir.meta.state.v1.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effect of applying a transaction to a state. It depends only on the transaction, its log
 * index and the state, so every node computes the same result.
 *
 * @param outcome the result reported to the proposer
 * @param changes the writes in order; empty unless the outcome is COMMITTED
 */
record TransactionPlan(Outcome outcome, List<Change> changes) {
  /**
   * How long request IDs are retained for deduplication. Time is measured by the timestamps in the
   * transactions, so that every node computes the same result.
   */
  static final long REQUEST_LIFETIME_MILLIS = 30 * 60_000;

  /** Maximum number of log entries for which a request ID is retained. */
  static final long REQUEST_WINDOW_ENTRIES = 100_000;

  /**
   * Maximum number of old request IDs that each transaction deletes. It is more than one, so that
   * IDs are deleted faster than they are added.
   */
  private static final int EVICTIONS_PER_TRANSACTION = 4;

  private static final byte[] FROM_FIRST = {};

  /** The new value of a key; null deletes the key. */
  record Change(byte[] key, byte @Nullable [] value) {}

  static TransactionPlan of(Transaction transaction, long index, StateView state)
      throws InvalidProtocolBufferException {
    byte[] requestKey = StateKeys.request(transaction.getTenant(), transaction.getRequestId());
    Versioned<byte[]> earlier = state.find(requestKey);
    if (earlier != null) {
      Request request = Request.parseFrom(earlier.value());
      return withoutChanges(
          Outcome.newBuilder()
              .setStatus(Outcome.Status.REPLAYED)
              .setIndex(request.getIndex())
              .setFingerprint(request.getFingerprint())
              .setProposal(request.getProposal()));
    }
    for (int i = 0; i < transaction.getConditionsCount(); i++) {
      if (!holds(transaction.getConditions(i), state)) {
        return withoutChanges(
            Outcome.newBuilder()
                .setStatus(Outcome.Status.CONFLICT)
                .setIndex(index)
                .setFailedCondition(i));
      }
    }
    List<Change> changes = new ArrayList<>();
    for (Mutation mutation : transaction.getMutationsList()) {
      changes.add(new Change(mutation.getKey().toByteArray(), newValue(mutation, state)));
    }
    recordRequest(transaction, index, requestKey, changes);
    evictOldRequests(transaction.getProposedMillis(), index, state, changes);
    return new TransactionPlan(
        Outcome.newBuilder().setStatus(Outcome.Status.COMMITTED).setIndex(index).build(), changes);
  }

  private static TransactionPlan withoutChanges(Outcome.Builder outcome) {
    return new TransactionPlan(outcome.build(), List.of());
  }

  private static boolean holds(Condition condition, StateView state) {
    byte[] key = condition.getKey().toByteArray();
    return switch (condition.getCheckCase()) {
      case ABSENT -> state.find(key) == null;
      case PRESENT -> state.find(key) != null;
      case CHANGED_AT -> {
        Versioned<byte[]> found = state.find(key);
        yield found != null && found.changedAt() == condition.getChangedAt();
      }
      case PREFIX_ABSENT -> state.scan(key, FROM_FIRST, 1).isEmpty();
      // A precondition of an unknown type comes from a later release and cannot be evaluated, so
      // treat it as not met.
      case CHECK_NOT_SET -> false;
    };
  }

  private static byte @Nullable [] newValue(Mutation mutation, StateView state)
      throws InvalidProtocolBufferException {
    return switch (mutation.getChangeCase()) {
      case PUT -> mutation.getPut().toByteArray();
      case ADD -> {
        Versioned<byte[]> found = state.find(mutation.getKey().toByteArray());
        Counters before =
            found == null ? Counters.getDefaultInstance() : Counters.parseFrom(found.value());
        yield sum(before, mutation.getAdd()).toByteArray();
      }
      case DELETE, CHANGE_NOT_SET -> null;
    };
  }

  private static Counters sum(Counters left, Counters right) {
    Counters.Builder sum = Counters.newBuilder();
    for (int i = 0; i < Math.max(left.getValuesCount(), right.getValuesCount()); i++) {
      long l = i < left.getValuesCount() ? left.getValues(i) : 0;
      long r = i < right.getValuesCount() ? right.getValues(i) : 0;
      sum.addValues(l + r);
    }
    return sum.build();
  }

  private static void recordRequest(
      Transaction transaction, long index, byte[] requestKey, List<Change> changes) {
    Request request =
        Request.newBuilder()
            .setIndex(index)
            .setProposedMillis(transaction.getProposedMillis())
            .setFingerprint(transaction.getFingerprint())
            .setProposal(transaction.getProposal())
            .build();
    changes.add(new Change(requestKey, request.toByteArray()));
    changes.add(new Change(StateKeys.requestByIndex(index), requestKey));
  }

  private static void evictOldRequests(
      long nowMillis, long index, StateView state, List<Change> changes)
      throws InvalidProtocolBufferException {
    List<StateView.Entry> oldest =
        state.scan(StateKeys.requestsByIndex(), FROM_FIRST, EVICTIONS_PER_TRANSACTION);
    for (StateView.Entry entry : oldest) {
      byte[] requestKey = entry.value().value();
      Versioned<byte[]> found = state.find(requestKey);
      boolean outOfWindow = StateKeys.requestIndexOf(entry.key()) < index - REQUEST_WINDOW_ENTRIES;
      boolean expired =
          found == null
              || Request.parseFrom(found.value()).getProposedMillis()
                  < nowMillis - REQUEST_LIFETIME_MILLIS;
      if (!outOfWindow && !expired) {
        return;
      }
      changes.add(new Change(entry.key(), null));
      changes.add(new Change(requestKey, null));
    }
  }
}
