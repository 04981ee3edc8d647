package dev.weir.meta.raft;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Waits until this node has applied every write that any node acknowledged before the wait began.
 *
 * <p>The leader of a single-member group never has to wait. In a larger group, a majority must
 * confirm the leader ({@link PeerReports}). A leader lease would save that round trip. It is not
 * used, because it is unsafe if a follower restarts after renewing the lease.
 */
final class RaftReadBarrier {
  private static final Duration PAUSE = Duration.ofMillis(20);

  /**
   * Timeout of the first attempt. It is short, so that a request to a failed leader is retried
   * soon. It doubles with each retry to accommodate a slow group.
   */
  private static final long FIRST_ATTEMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final RaftServer server;
  private final RaftServer.Division division;
  private final long timeoutMillis;
  private final @Nullable ReadRounds rounds;
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /**
   * Creates the barrier.
   *
   * @param rounds polls the group for the read index; null for a single node
   */
  RaftReadBarrier(
      RaftServer server,
      RaftServer.Division division,
      long timeoutMillis,
      @Nullable ReadRounds rounds) {
    this.server = server;
    this.division = division;
    this.timeoutMillis = timeoutMillis;
    this.rounds = rounds;
  }

  void await() {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    RetryPolicy<Object> whileLeaderless =
        Retries.whileFalseOrEmpty()
            .abortIf(result -> System.nanoTime() > deadline || !division.getInfo().isAlive())
            .withDelay(PAUSE)
            .build();
    AtomicLong timeout = new AtomicLong(FIRST_ATTEMPT_NANOS);
    if (!Retries.get(
        whileLeaderless,
        () -> tryAwait(Math.min(deadline, System.nanoTime() + timeout.getAndUpdate(n -> 2 * n))))) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the meta group has no responding leader",
          "Try again shortly, and check that a majority of the meta nodes is running.");
    }
  }

  private boolean tryAwait(long deadline) {
    if (rounds == null) {
      return division.getInfo().isLeaderReady();
    }
    try {
      OptionalLong index = rounds.join().get(remainingNanos(deadline), TimeUnit.NANOSECONDS);
      return index.isPresent()
          && (applied(index.getAsLong()) || (catchUp(deadline) && applied(index.getAsLong())));
    } catch (IOException | ExecutionException | TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.CANCELLED, "interrupted while waiting for the meta group");
    }
  }

  private static long remainingNanos(long deadline) {
    return Math.max(1, deadline - System.nanoTime());
  }

  private boolean applied(long index) {
    return division.getInfo().getLastAppliedIndex() >= index;
  }

  /** Requests the missing entries from the leader instead of waiting for the next heartbeat. */
  private boolean catchUp(long deadline)
      throws IOException, ExecutionException, TimeoutException, InterruptedException {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(clientId)
            .setServerId(server.getId())
            .setGroupId(division.getGroup().getGroupId())
            .setCallId(calls.incrementAndGet())
            .setMessage(Message.EMPTY)
            .setType(RaftClientRequest.readRequestType())
            .build();
    RaftClientReply reply =
        server
            .submitClientRequestAsync(request)
            .get(remainingNanos(deadline), TimeUnit.NANOSECONDS);
    return reply.isSuccess();
  }
}
