package dev.weir.apply;

import dev.weir.contracts.owner.ServiceTokens;
import dev.weir.contracts.owner.ServiceTokens.Entry;
import dev.weir.crds.user.ServiceUserStatus;
import dev.weir.crds.user.TokenPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides when a service user's tokens are replaced and revoked. The Secret and the list of tokens
 * are the only state, so an interrupted rotation needs no journal. Pure functions.
 */
record TokenRotation(TokenPolicy policy, Instant now) {
  /** The number of previous tokens that repeated rotations within one overlap retain. */
  static final int PREVIOUS_MAX = 10;

  private static final String LABEL = "ServiceUser";

  /** Returns the label of a new token, which records the trigger that the token satisfies. */
  String label() {
    return (LABEL + " " + Objects.requireNonNullElse(policy.trigger(), "")).strip();
  }

  /** Removing the trigger rotates nothing, so that a GitOps tool may revert a manual patch. */
  boolean isDue(ServiceTokens tokens) {
    Entry current = tokens.current();
    return current == null
        || (!label().equals(LABEL) && !label().equals(current.label()))
        || findNextRotation(current).filter(time -> !now.isBefore(time)).isPresent();
  }

  /** Lists the tokens whose overlap has ended, and those that never reached the Secret. */
  List<Entry> listObsolete(ServiceTokens tokens) {
    Entry current = tokens.current();
    // Without a current token the Secret was lost, and clients may still use any of the others.
    List<Entry> retained =
        tokens.others().stream()
            .filter(
                token ->
                    current == null
                        || (token.createdEpochMillis() <= current.createdEpochMillis()
                            && now.isBefore(overlapEnd(current))))
            .limit(PREVIOUS_MAX)
            .toList();
    return tokens.others().stream().filter(token -> !retained.contains(token)).toList();
  }

  /** Returns the status once the obsolete tokens are revoked. Requires a current token. */
  ServiceUserStatus.Token describe(ServiceTokens tokens) {
    Entry current = Objects.requireNonNull(tokens.current());
    return new ServiceUserStatus.Token(
        current.id(),
        format(issueTime(current)),
        findNextRotation(current).map(TokenRotation::format).orElse(null),
        listObsolete(tokens).equals(tokens.others()) ? null : format(overlapEnd(current)));
  }

  private Optional<Instant> findNextRotation(Entry current) {
    return policy.parseEvery().map(issueTime(current)::plus);
  }

  private Instant overlapEnd(Entry current) {
    Duration overlap = policy.parseOverlap();
    // A token that this reconciliation issued is younger than its start.
    return overlap.isZero() ? now : issueTime(current).plus(overlap);
  }

  private static Instant issueTime(Entry token) {
    return Instant.ofEpochMilli(token.createdEpochMillis());
  }

  private static String format(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
