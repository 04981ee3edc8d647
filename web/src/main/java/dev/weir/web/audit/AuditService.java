package dev.weir.web.audit;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.audit.AuditEntry;
import dev.weir.database.audit.AuditFilter;
import dev.weir.database.audit.AuditRepository;
import dev.weir.web.api.activity.AuditItem;
import dev.weir.web.api.activity.AuditResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the audit log of a tenant. For administrators only. Thread-safe. */
public final class AuditService {
  private static final int LISTED_MAX = 1_000;

  private final AuditLog entries;

  public AuditService(AuditLog entries) {
    this.entries = entries;
  }

  /**
   * Lists audit entries, newest first.
   *
   * @param user the user to filter by; null for all users
   * @param before the {@code next} cursor of the previous page; null for the first page
   * @throws WeirException PERMISSION_DENIED, BAD_REQUEST
   */
  public AuditResponse list(
      Caller caller,
      @Nullable String user,
      AuditFilter filter,
      @Nullable String before,
      int limit) {
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can read the audit log.",
          "Ask an administrator of the tenant '" + caller.tenant() + "'.");
    }
    if (limit < 1 || limit > LISTED_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'limit' is out of range: " + limit + ".",
          "Specify a limit from 1 to "
              + LISTED_MAX
              + ". To get older entries, pass the response's 'next' as 'before'.");
    }
    // Fetch one extra entry to detect whether there is a next page.
    List<AuditRepository.StoredEntry> found =
        entries.list(caller.tenant(), new AuditRepository.Page(user, filter, before, limit + 1));
    List<AuditRepository.StoredEntry> page = found.subList(0, Math.min(limit, found.size()));
    return new AuditResponse(
        page.stream().map(AuditService::item).toList(),
        found.size() > limit ? page.getLast().id() : null);
  }

  private static AuditItem item(AuditRepository.StoredEntry stored) {
    AuditEntry entry = stored.entry();
    return new AuditItem(
        stored.id(),
        entry.epochMillis(),
        entry.principal(),
        entry.action(),
        entry.object(),
        entry.outcome());
  }
}
