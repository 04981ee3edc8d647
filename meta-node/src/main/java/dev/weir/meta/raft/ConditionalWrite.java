package dev.weir.meta.raft;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.v1.Condition;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Builds a conditional transaction from preconditions, the exception to throw for each, and
 * mutations. Single-use and not thread-safe.
 */
public final class ConditionalWrite {
  private static final int PROPOSAL_BYTES = 16;

  private final Transaction.Builder transaction;
  private final List<Supplier<? extends RuntimeException>> failures = new ArrayList<>();

  private ConditionalWrite(String tenant, RequestId requestId) {
    this.transaction =
        Transaction.newBuilder()
            .setTenant(tenant)
            .setRequestId(requestId.id())
            .setFingerprint(requestId.fingerprint())
            .setProposedMillis(System.currentTimeMillis())
            .setProposal(newProposal());
  }

  private static ByteString newProposal() {
    byte[] random = new byte[PROPOSAL_BYTES];
    ThreadLocalRandom.current().nextBytes(random);
    return ByteString.copyFrom(random);
  }

  /**
   * The idempotency key of a write. The log applies at most one write per ID.
   *
   * @param id unique within the tenant
   * @param fingerprint detects different requests that reuse an ID by mistake; may be empty
   */
  public record RequestId(String id, ByteString fingerprint) {
    /** Returns a new random request ID. */
    public static RequestId unique() {
      return new RequestId(UUID.randomUUID().toString(), ByteString.EMPTY);
    }
  }

  /**
   * The result of a committed write.
   *
   * @param index the log entry that made the change
   * @param replayed whether an earlier request with the same ID made the change, rather than this
   *     write
   */
  public record CommitResult(long index, boolean replayed) {}

  /**
   * Starts a write with a newly generated request ID. This node's own retries are deduplicated, but
   * a client's retries are not.
   */
  public static ConditionalWrite of(String tenant) {
    return new ConditionalWrite(tenant, RequestId.unique());
  }

  /**
   * Starts a write with the client's request ID, so that a retry by the client is not applied
   * twice.
   */
  public static ConditionalWrite of(String tenant, RequestId requestId) {
    return new ConditionalWrite(tenant, requestId);
  }

  /** Requires that the key does not exist. */
  public ConditionalWrite requireAbsent(byte[] key, Supplier<? extends RuntimeException> failure) {
    return require(condition(key).setAbsent(true), failure);
  }

  /** Requires that the key exists. */
  public ConditionalWrite requirePresent(byte[] key, Supplier<? extends RuntimeException> failure) {
    return require(condition(key).setPresent(true), failure);
  }

  /** Requires that the key was last written by the log entry {@code changedAt}. */
  public ConditionalWrite requireUnchanged(
      byte[] key, long changedAt, Supplier<? extends RuntimeException> failure) {
    return require(condition(key).setChangedAt(changedAt), failure);
  }

  /** Requires that no key starts with {@code prefix}. */
  public ConditionalWrite requireNoneBelow(
      byte[] prefix, Supplier<? extends RuntimeException> failure) {
    return require(condition(prefix).setPrefixAbsent(true), failure);
  }

  private static Condition.Builder condition(byte[] key) {
    return Condition.newBuilder().setKey(ByteString.copyFrom(key));
  }

  private ConditionalWrite require(
      Condition.Builder condition, Supplier<? extends RuntimeException> failure) {
    transaction.addConditions(condition);
    failures.add(failure);
    return this;
  }

  /** Sets the value of the key. */
  public ConditionalWrite put(byte[] key, MessageLite value) {
    return change(key, Mutation.newBuilder().setPut(value.toByteString()));
  }

  /** Deletes the key if it exists. */
  public ConditionalWrite delete(byte[] key) {
    return change(key, Mutation.newBuilder().setDelete(true));
  }

  /** Advances the version of the tenant's catalog. */
  public ConditionalWrite changesCatalog() {
    return change(
        StateKeys.catalogVersion(transaction.getTenant()),
        Mutation.newBuilder().setPut(ByteString.EMPTY));
  }

  /**
   * Advances both the tenant's access version, which covers principals, tokens and roles, and its
   * catalog version.
   */
  public ConditionalWrite changesAccess() {
    return change(
            StateKeys.accessVersion(transaction.getTenant()),
            Mutation.newBuilder().setPut(ByteString.EMPTY))
        .changesCatalog();
  }

  private ConditionalWrite change(byte[] key, Mutation.Builder mutation) {
    transaction.addMutations(mutation.setKey(ByteString.copyFrom(key)));
    return this;
  }

  /**
   * Commits the transaction.
   *
   * @throws RuntimeException the exception of the first precondition that fails
   * @throws WeirException like {@link MetaLog#write}, or BAD_REQUEST if the request ID was already
   *     used for a different request
   */
  public CommitResult commit(MetaLog log) {
    return resultOf(log.write(transaction.build()));
  }

  /**
   * Commits the transaction unless a write with its request ID has been applied, whatever that
   * write's fingerprint was. Fails like {@link #commit}.
   *
   * @return the fingerprint of the write that was applied
   */
  public ByteString commitOnce(MetaLog log) {
    Outcome outcome = log.write(transaction.build());
    if (outcome.getStatus() == Outcome.Status.REPLAYED) {
      return outcome.getFingerprint();
    }
    resultOf(outcome);
    return transaction.getFingerprint();
  }

  private CommitResult resultOf(Outcome outcome) {
    return switch (outcome.getStatus()) {
      case COMMITTED -> new CommitResult(outcome.getIndex(), false);
      case REPLAYED -> {
        if (!outcome.getFingerprint().equals(transaction.getFingerprint())) {
          throw new WeirException(
              ErrorCode.BAD_REQUEST,
              "the idempotency key was already used for a different request",
              "Use a new idempotency key for each request.");
        }
        // A leader may have committed this very write and then failed before responding, so that
        // the write was resent. Do not report that case as the replay of an earlier request: the
        // files written for this commit are in use and must not be deleted.
        boolean sameProposal = outcome.getProposal().equals(transaction.getProposal());
        yield new CommitResult(outcome.getIndex(), !sameProposal);
      }
      case CONFLICT -> throw failures.get(outcome.getFailedCondition()).get();
      case STATUS_UNSPECIFIED, UNRECOGNIZED ->
          throw new WeirException(
              ErrorCode.COMMIT_STATE_UNKNOWN,
              "a meta node of another release returned an unknown outcome",
              "Finish the upgrade of the meta nodes.");
    };
  }
}
