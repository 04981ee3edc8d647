package dev.weir.worker.report;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.worker.run.JobAuthorResolver;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines whose privileges apply to each email recipient in one report run. A user receives the
 * rows that both they and the author may read. An external address receives the author's rows.
 */
final class Audience {
  private final Caller author;
  private final OutputGuard guard;
  private final Map<String, Caller> users = new HashMap<>();
  private final Set<String> knownNames;

  Audience(JobAuthorResolver authors, Caller author) {
    this.author = author;
    this.guard = authors.guard();
    authors
        .users()
        .list(author.tenant())
        .forEach(user -> users.merge(fold(user.principal()), user, Caller::limitedBy));
    this.knownNames =
        authors.users().listKnownNames(author.tenant()).stream()
            .map(Audience::fold)
            .collect(Collectors.toSet());
  }

  /**
   * Returns the identity whose privileges determine the rows that a recipient receives.
   *
   * @param address the email address; null for a webhook or bucket
   * @throws WeirException PERMISSION_DENIED if the address belongs to a deleted user, or to a role
   *     member without a user account. Treating it as an external address would give it all of the
   *     author's rows
   */
  Caller reader(@Nullable String address) {
    if (isExternal(address)) {
      return author;
    }
    Caller user = users.get(fold(String.valueOf(address)));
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

  /**
   * Returns whether an address may receive text that was produced with the author's permissions.
   */
  boolean maySee(@Nullable String address, @Nullable OutputAccess access) {
    if (isExternal(address)) {
      return true;
    }
    Caller user = users.get(fold(String.valueOf(address)));
    return user != null && guard.forViewer(user).allows(access);
  }

  private boolean isExternal(@Nullable String address) {
    return address == null
        || (!users.containsKey(fold(address)) && !knownNames.contains(fold(address)));
  }

  private static String fold(String address) {
    return address.toLowerCase(Locale.ROOT);
  }
}
