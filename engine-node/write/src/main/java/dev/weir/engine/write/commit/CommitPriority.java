package dev.weir.engine.write.commit;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdateProperties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a writer that keeps losing to writers of other processes ask them to wait. Its claim is a
 * table property, which every writer loads before it commits anyway. The claim is advisory: it
 * prevents starvation, and correctness does not depend on it. Not thread-safe.
 */
public final class CommitPriority implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitPriority.class);

  /** The table property that holds a claim. */
  public static final String PROPERTY = "weir.commit-priority";

  /** The number of lost attempts after which a writer claims priority. */
  private static final int LOSSES_MIN = 3;

  /** How long writers respect a claim that states no later end. Its owner may have been killed. */
  private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration CLAIM_TIMEOUT_MAX = Duration.ofMinutes(30);

  /** An attempt from this duration on claims priority after fewer losses, and for longer. */
  private static final Duration LONG_ATTEMPT = Duration.ofSeconds(2);

  /** The time for a commit that began before a claim to finish. */
  private static final Duration SETTLE_TIME = Duration.ofMillis(500);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final String process;
  private final List<Table> tables;
  private final String claim;
  private final Set<Table> claimed = new HashSet<>();

  /**
   * @param process identifies this process, whose writers take turns by other means
   * @param tables the tables that the writer commits to, outside of any transaction
   */
  CommitPriority(String process, List<Table> tables) {
    this.process = process;
    this.tables = tables;
    this.claim = process + "/" + UUID.randomUUID();
  }

  /**
   * Prepares an attempt to commit: waits for the claims of other processes to end, and claims
   * priority if the writer has lost too often. The tables must be freshly loaded.
   *
   * @param lost the number of attempts that the writer has lost
   */
  public void awaitTurn(int lost) throws InterruptedException {
    awaitTurn(lost, Duration.ZERO);
  }

  /** Like {@link #awaitTurn(int)}, for an attempt that is expected to take the given time. */
  void awaitTurn(int lost, Duration expected) throws InterruptedException {
    boolean slow = expected.compareTo(LONG_ATTEMPT) >= 0;
    for (Table table : tables) {
      awaitOthers(table);
      // The first loss may have been to a writer of this process, which now waits.
      if (lost >= (slow ? 2 : LOSSES_MIN) && claimOn(table) == null) {
        long end = System.currentTimeMillis() + 2 * expected.toMillis();
        change(table, update -> update.set(PROPERTY, claim + "@" + end));
        claimed.add(table);
        if (slow) {
          Thread.sleep(SETTLE_TIME);
        }
        CommitLoop.refresh(table);
      }
    }
  }

  private void awaitOthers(Table table) throws InterruptedException {
    String other = claimOn(table);
    if (other == null || other.startsWith(process)) {
      return;
    }
    long deadline = System.nanoTime() + timeoutOf(other).toNanos();
    while (other.equals(claimOn(table))) {
      if (System.nanoTime() - deadline > 0) {
        change(table, update -> update.remove(PROPERTY));
        return;
      }
      Thread.sleep(POLL_INTERVAL);
      CommitLoop.refresh(table);
    }
  }

  private static Duration timeoutOf(String claim) {
    String end = claim.substring(claim.indexOf('@') + 1);
    long millis = end.matches("[0-9]{1,18}") ? Long.parseLong(end) - System.currentTimeMillis() : 0;
    return Duration.ofMillis(
        Math.clamp(millis, CLAIM_TIMEOUT.toMillis(), CLAIM_TIMEOUT_MAX.toMillis()));
  }

  /** Returns whether a metadata update only makes or withdraws a claim. */
  public static boolean isClaim(MetadataUpdate update) {
    return switch (update) {
      case MetadataUpdate.SetProperties set -> set.updated().keySet().equals(Set.of(PROPERTY));
      case MetadataUpdate.RemoveProperties remove -> remove.removed().equals(Set.of(PROPERTY));
      default -> false;
    };
  }

  private static @Nullable String claimOn(Table table) {
    return table.properties().get(PROPERTY);
  }

  /** A failure is only logged, so that it is never mistaken for the outcome of the write. */
  private static void change(Table table, UnaryOperator<UpdateProperties> change) {
    try {
      change.apply(table.updateProperties()).commit();
    } catch (RuntimeException failure) {
      LOG.warn("cannot change the commit priority of a table: table=" + table.name(), failure);
    }
  }

  /** Withdraws the claim, if one was made. */
  @Override
  public void close() {
    // A cancelled statement must withdraw its claim too.
    boolean interrupted = Thread.interrupted();
    claimed.forEach(table -> change(table, update -> update.remove(PROPERTY)));
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
