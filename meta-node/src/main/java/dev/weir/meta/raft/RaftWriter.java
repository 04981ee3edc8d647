package dev.weir.meta.raft;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Submits transactions to the leader: in process if this node leads, and over the Raft protocol
 * otherwise. Retries across leader changes until the timeout.
 *
 * <p>If any attempt may have reached the Raft log, a timeout means that the outcome is unknown.
 * Otherwise it means that the write had no effect. An interrupted thread still waits for an
 * in-process outcome, because the interrupt does not undo the write and the caller needs to know
 * whether it committed.
 */
final class RaftWriter {
  private static final RetryPolicy<Object> UNTIL_OUTCOME =
      Retries.whileFalseOrEmpty().withDelay(Duration.ofMillis(20)).build();

  private final RaftServer server;
  private final RaftServer.Division division;
  private final long timeoutMillis;
  private final @Nullable GroupClient group;
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /**
   * Creates the writer.
   *
   * @param group client for a remote leader; null for a single node
   */
  RaftWriter(
      RaftServer server,
      RaftServer.Division division,
      @Nullable GroupClient group,
      long timeoutMillis) {
    this.server = server;
    this.division = division;
    this.group = group;
    this.timeoutMillis = timeoutMillis;
  }

  Outcome write(Transaction transaction) {
    byte[] bytes = transaction.toByteArray();
    if (bytes.length > RaftSettings.TRANSACTION_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the change has "
              + bytes.length
              + " bytes, but the limit is "
              + RaftSettings.TRANSACTION_BYTES_MAX
              + " bytes",
          "Split the change into several smaller requests.");
    }
    Message message = Message.valueOf(ByteString.copyFrom(bytes));
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    AtomicBoolean maybeLogged = new AtomicBoolean();
    return Retries.get(UNTIL_OUTCOME, () -> tryWrite(message, deadline, maybeLogged)).orElseThrow();
  }

  private Optional<Outcome> tryWrite(Message message, long deadline, AtomicBoolean maybeLogged) {
    if (System.nanoTime() >= deadline || !division.getInfo().isAlive()) {
      throw failure(maybeLogged.get());
    }
    Attempt attempt = attempt(message, deadline);
    if (attempt.diskFull()) {
      throw maybeLogged.get() ? failure(true) : DiskReserve.exhausted();
    }
    maybeLogged.compareAndSet(false, attempt.maybeLogged());
    return Optional.ofNullable(attempt.outcome());
  }

  private static WeirException failure(boolean maybeLogged) {
    return maybeLogged
        ? new WeirException(
            ErrorCode.COMMIT_STATE_UNKNOWN,
            "the meta group did not confirm the change in time; it may have been applied",
            "Check whether the change was applied before you retry.")
        : new WeirException(
            ErrorCode.UNAVAILABLE,
            "the meta group has no leader that accepts changes",
            "Try again shortly, and check that a majority of the meta nodes is running.");
  }

  /**
   * The result of one attempt to submit a write.
   *
   * @param outcome the outcome of the transaction; null if the attempt returned none
   * @param maybeLogged whether the write may have reached the Raft log
   * @param diskFull whether the write was rejected for lack of disk space
   */
  private record Attempt(@Nullable Outcome outcome, boolean maybeLogged, boolean diskFull) {
    static final Attempt REFUSED = new Attempt(null, false, false);
    static final Attempt LOST = new Attempt(null, true, false);
    static final Attempt DISK_FULL = new Attempt(null, false, true);
  }

  private Attempt attempt(Message message, long deadline) {
    try {
      if (division.getInfo().isLeader()) {
        return outcomeOf(inProcess(message, deadline));
      }
      RaftClient remote = group == null ? null : group.find();
      return remote == null ? Attempt.REFUSED : outcomeOf(remote.io().send(message));
    } catch (StateMachineException refused) {
      // The leader rejected the write because its disk is full. A remote call throws this
      // rejection, whereas an in-process call returns it in the reply.
      return Attempt.DISK_FULL;
    } catch (IOException | ExecutionException | TimeoutException e) {
      return Attempt.LOST;
    }
  }

  private RaftClientReply inProcess(Message message, long deadline)
      throws IOException, ExecutionException, TimeoutException {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(clientId)
            .setServerId(server.getId())
            .setGroupId(division.getGroup().getGroupId())
            .setCallId(calls.incrementAndGet())
            .setMessage(message)
            .setType(RaftClientRequest.writeRequestType())
            .build();
    // Clear the interrupt flag: Ratis stops the whole log if the submitting thread is interrupted.
    boolean interrupted = Thread.interrupted();
    try {
      CompletableFuture<RaftClientReply> reply = server.submitClientRequestAsync(request);
      while (true) {
        try {
          return reply.get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException late) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static Attempt outcomeOf(RaftClientReply reply) throws InvalidProtocolBufferException {
    if (reply.isSuccess()) {
      Outcome outcome = Outcome.parseFrom(reply.getMessage().getContent().asReadOnlyByteBuffer());
      return outcome.getStatus() == Outcome.Status.STATUS_UNSPECIFIED
          ? Attempt.LOST
          : new Attempt(outcome, false, false);
    }
    if (reply.getStateMachineException() != null) {
      return Attempt.DISK_FULL;
    }
    boolean refused =
        reply.getException() instanceof LeaderNotReadyException
            || reply.getException() instanceof ResourceUnavailableException;
    return refused ? Attempt.REFUSED : Attempt.LOST;
  }
}
