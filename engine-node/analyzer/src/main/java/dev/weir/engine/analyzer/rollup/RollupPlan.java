package dev.weir.engine.analyzer.rollup;

import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The aggregates of one statement that rollups can serve, and the reasons against the others. */
public final class RollupPlan {
  private final List<RollupMatch> matches;
  private final List<String> reasons;
  private final @Nullable Function<Map<RollupMatch, Stored>, Rewritten> rewriter;

  /**
   * A built rollup.
   *
   * @param relation a name or a parenthesized query, with exactly the columns and types of {@link
   *     RollupShape#partialsSql}. It may have several rows per key, but none for zero input rows
   */
  public record Stored(RollupShape shape, String relation) {}

  /**
   * A statement that reads rollups. It has the parameters of the original. If it fails, run the
   * original, whose error refers to the user's text.
   *
   * @param readsTables whether it also reads tables or views, by the names that the user wrote
   */
  public record Rewritten(String sql, boolean readsTables) {}

  RollupPlan(
      List<RollupMatch> matches,
      List<String> reasons,
      @Nullable Function<Map<RollupMatch, Stored>, Rewritten> rewriter) {
    this.matches = List.copyOf(matches);
    this.reasons = List.copyOf(reasons);
    this.rewriter = rewriter;
  }

  public List<RollupMatch> matches() {
    return matches;
  }

  /** Returns lowercase clauses for users. There is at least one if there is no match. */
  public List<String> reasons() {
    return reasons;
  }

  /**
   * Rewrites the statement for some or all of its matches.
   *
   * @return empty if a rollup does not {@linkplain RollupMatch#isServedBy serve} its match, only
   *     some aggregates of a view have rollups, or a dashboard filter changes a join that remains
   *     in the statement
   */
  public Optional<Rewritten> rewrite(Map<RollupMatch, Stored> rollups) {
    try {
      return rewriter == null || rollups.isEmpty()
          ? Optional.empty()
          : Optional.of(rewriter.apply(rollups));
    } catch (Refusal | WeirException unsupported) {
      return Optional.empty();
    }
  }
}
