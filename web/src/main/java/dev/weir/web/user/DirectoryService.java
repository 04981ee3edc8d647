package dev.weir.web.user;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.web.api.access.DirectoryResponse;
import dev.weir.web.api.access.DirectoryResponse.DirectoryRole;
import dev.weir.web.api.access.DirectoryResponse.DirectoryUser;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * Lists the names of a tenant's users and roles, from which any user chooses whom to share with or
 * to subscribe. It reveals no email address, membership or privilege. Thread-safe.
 */
public final class DirectoryService {
  private static final int LIMIT_MAX = 1_000;

  private final AccessRecords records;

  public DirectoryService(MetaServiceCalls meta) {
    this.records = new AccessRecords(meta);
  }

  /**
   * Lists the users and roles whose name or display name contains {@code text}, ignoring case,
   * sorted by name.
   *
   * @throws WeirException BAD_REQUEST if the limit is out of range
   */
  public DirectoryResponse search(Caller caller, String text, int limit) {
    if (limit < 1 || limit > LIMIT_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'limit' is out of range: " + limit + ".",
          "Specify a limit from 1 to " + LIMIT_MAX + ".");
    }
    String wanted = text.strip().toLowerCase(Locale.ROOT);
    Predicate<String> matches = name -> name.toLowerCase(Locale.ROOT).contains(wanted);
    List<DirectoryUser> users =
        records.listUsers(caller.tenant()).stream()
            .filter(user -> !user.getDisabled())
            .filter(user -> matches.test(user.getName()) || matches.test(user.getDisplayName()))
            .map(
                user ->
                    new DirectoryUser(
                        user.getId(),
                        user.getName(),
                        user.getDisplayName(),
                        UserDirectory.emailOf(user).isPresent()))
            .toList();
    List<DirectoryRole> roles =
        records.listRoles(caller.tenant()).stream()
            .filter(role -> matches.test(role.getName()))
            .map(role -> new DirectoryRole(role.getId(), role.getName()))
            .toList();
    return new DirectoryResponse(
        users.stream().limit(limit).toList(),
        roles.stream().limit(limit).toList(),
        users.size() > limit || roles.size() > limit);
  }
}
