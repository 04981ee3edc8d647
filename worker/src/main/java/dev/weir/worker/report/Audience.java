package dev.weir.worker.report;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.crds.report.Recipient;
import dev.weir.crds.report.ReportSpec;
import dev.weir.worker.run.JobAuthorResolver;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines whose privileges apply to each email recipient in one report run. A user receives the
 * rows that both they and the author may read, whether the report specifies their name or their
 * address. An external address receives the author's rows. Not thread-safe.
 */
final class Audience {
  private final Caller author;
  private final OutputGuard guard;
  private final UserDirectory directory;
  private final Map<String, Caller> users = new HashMap<>();
  private final Set<String> lookedUp = new HashSet<>();
  private final Set<String> knownNames;

  Audience(JobAuthorResolver authors, Caller author) {
    this.author = author;
    this.guard = authors.guard();
    this.directory = authors.users();
    directory
        .list(author.tenant())
        .forEach(user -> users.merge(fold(user.principal()), user, Caller::limitedBy));
    this.knownNames =
        directory.listKnownNames(author.tenant()).stream()
            .map(Audience::fold)
            .collect(Collectors.toSet());
  }

  /** Returns the user as whom the report runs. */
  Caller author() {
    return author;
  }

  /**
   * Returns the identity whose privileges determine the rows that a recipient receives.
   *
   * @throws WeirException PERMISSION_DENIED if the address belongs to a deleted user, or to a role
   *     member without a user account. Treating it as an external address would give it all of the
   *     author's rows
   */
  Caller reader(Delivery delivery) {
    if (delivery.subscriber() != null) {
      return Objects.requireNonNull(delivery.subscriber().user()).limitedBy(author);
    }
    String address = delivery.address();
    if (address == null || isExternal(address)) {
      return author;
    }
    Caller user = findUser(address);
    if (user == null) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The recipient "
              + address
              + " is a former user or a role member without a user account, and may not read "
              + "any data.",
          "Remove the recipient from the report, or create the user and grant it a role.");
    }
    return user.limitedBy(author);
  }

  /** Returns whether a recipient may receive text that was produced with the author's rows. */
  boolean maySee(Delivery delivery, @Nullable OutputAccess access) {
    if (delivery.subscriber() != null) {
      return guard.forViewer(Objects.requireNonNull(delivery.subscriber().user())).allows(access);
    }
    return delivery.address() == null || maySee(delivery.address(), access);
  }

  /** Returns whether an address may receive text that was produced with the author's rows. */
  boolean maySee(String address, @Nullable OutputAccess access) {
    Caller user = findUser(address);
    return user == null ? isExternal(address) : guard.forViewer(user).allows(access);
  }

  /**
   * Returns whether a run can disclose more of a dashboard or notebook than its recipients see
   * there: as rows, in an error message or as the outcome of a condition.
   */
  boolean receivesAuthorsRows(ReportSpec spec) {
    String failuresTo = spec.failuresTo();
    return (spec.condition() != null && spec.condition().chart() != null)
        || (failuresTo != null && isExternal(failuresTo))
        || spec.recipients().stream()
            .map(Recipient::mail)
            .anyMatch(mail -> mail == null || mail.to().stream().anyMatch(this::isExternal));
  }

  private boolean isExternal(String address) {
    return findUser(address) == null && !knownNames.contains(fold(address));
  }

  private @Nullable Caller findUser(String address) {
    String folded = fold(address);
    if (!lookedUp.contains(folded)) {
      directory
          .findByEmail(author.tenant(), address)
          .ifPresent(user -> users.merge(folded, user, Caller::limitedBy));
      // Only after a successful look-up, or a failure would make the address an external one.
      lookedUp.add(folded);
    }
    return users.get(folded);
  }

  private static String fold(String address) {
    return address.toLowerCase(Locale.ROOT);
  }
}
