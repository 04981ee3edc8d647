package dev.weir.content.dependency;

import dev.weir.contracts.query.RemovalWarnings;
import dev.weir.database.content.ContentSummary;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a search for dependents into warnings, without failing or stalling the change. */
public final class DependencyWarnings {
  /** The time for the search that accompanies an SQL statement. */
  public static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(5);

  /** The time for the search that the admission webhook requests, half of the webhook's time. */
  public static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(2);

  /** The time for the search that precedes a change in the web app or by {@code weir apply}. */
  public static final Duration EDIT_TIMEOUT = Duration.ofSeconds(20);

  private static final Logger LOG = LoggerFactory.getLogger(DependencyWarnings.class);

  /** The time that a search has after its timeout to return a partial result. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private DependencyWarnings() {}

  /** Returns one warning for each visible dependent and one for the others. */
  public static List<String> describe(
      List<Dependent> dependents, Predicate<ContentSummary> visible) {
    return Dependent.describe(dependents, visible).stream()
        .map(name -> "This change breaks " + name + ".")
        .toList();
  }

  /**
   * Describes the result of a search. If the search fails, the only warning says so.
   *
   * @param timeout the timeout with which {@code search} calls {@link DependencyFinder}
   */
  public static List<String> list(
      Callable<List<Dependent>> search, Predicate<ContentSummary> visible, Duration timeout) {
    return find(search, visible, timeout).orElse(List.of(RemovalWarnings.UNDETERMINED));
  }

  /** Like {@link #list}, but empty if the search fails. */
  public static Optional<List<String>> find(
      Callable<List<Dependent>> search, Predicate<ContentSummary> visible, Duration timeout) {
    // A late search is abandoned, because an interrupt would close an embedded database's file.
    FutureTask<List<Dependent>> task = new FutureTask<>(search);
    Thread.ofVirtual().name("find-dependents").start(task);
    try {
      List<Dependent> dependents = task.get(timeout.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
      return Optional.of(describe(dependents, visible));
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("cannot find the content that a change breaks", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }
}
