package dev.weir.database.report;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Binds the user names among a report's recipients to user IDs, and stores the users' opt-outs.
 * Neither is part of the resource, because a subscriber may not edit it and a file may define it.
 * Thread-safe.
 */
public final class ReportSubscribers {
  private static final String BY_REPORT = " WHERE tenant = ? AND kind = ? AND slug = ?";
  private static final String BY_NAME = BY_REPORT + " AND user_name = ?";

  private final MetadataDatabase database;
  private final UserDirectory users;

  public ReportSubscribers(MetadataDatabase database, UserDirectory users) {
    this.database = database;
    this.users = users;
  }

  private record Binding(String name, String userId, boolean unsubscribed) {}

  /**
   * Returns the current state of each named user.
   *
   * @param report the report, which need not exist yet
   * @param content the dashboard or notebook that it sends; null if there is none
   */
  public List<Subscriber> resolve(
      ContentKey report, List<String> names, @Nullable ContentSummary content) {
    Map<String, Binding> bindings = names.isEmpty() ? Map.of() : load(report);
    return names.stream()
        .map(name -> resolve(report.tenant(), name, bindings.get(name), content))
        .toList();
  }

  private Subscriber resolve(
      String tenant, String name, @Nullable Binding binding, @Nullable ContentSummary content) {
    Optional<String> id =
        binding == null
            ? users.findByName(tenant, name).map(Caller::id)
            : Optional.of(binding.userId());
    Caller user;
    try {
      user = id.flatMap(known -> users.findForJob(tenant, known)).orElse(null);
    } catch (WeirException e) {
      if (e.code() != ErrorCode.PERMISSION_DENIED) {
        throw e;
      }
      return new Subscriber(name, SubscriberState.INACTIVE, null, null);
    }
    if (user == null) {
      return new Subscriber(name, SubscriberState.REMOVED, null, null);
    }
    if (binding != null && binding.unsubscribed()) {
      return new Subscriber(name, SubscriberState.UNSUBSCRIBED, user, null);
    }
    if (content != null && !content.mayRead(user)) {
      return new Subscriber(name, SubscriberState.NO_ACCESS, user, null);
    }
    return users
        .findEmail(tenant, user.id())
        .map(address -> new Subscriber(name, SubscriberState.SUBSCRIBED, user, address))
        .orElseGet(() -> new Subscriber(name, SubscriberState.NO_ADDRESS, user, null));
  }

  /**
   * Returns the names that belong to no user and were never bound. The name of a removed user stays
   * valid, so that the report can still be paused, edited and applied.
   */
  public List<String> listUnknown(ContentKey report, List<String> names) {
    Set<String> bound = names.isEmpty() ? Set.of() : load(report).keySet();
    return names.stream()
        .filter(name -> !bound.contains(name) && users.findByName(report.tenant(), name).isEmpty())
        .toList();
  }

  /**
   * Updates the bindings after a report was stored. An opt-out is retained, so that removing and
   * adding a user does not subscribe them again.
   *
   * @param before the names in the previous version
   * @param names the names in the stored version
   */
  public void bind(ContentKey report, List<String> before, List<String> names) {
    Map<String, Binding> bindings = load(report);
    for (String name : names) {
      Binding old = bindings.get(name);
      if (old == null || !before.contains(name)) {
        users
            .findByName(report.tenant(), name)
            .filter(user -> old == null || !old.userId().equals(user.id()))
            .ifPresent(user -> put(report, new Binding(name, user.id(), false)));
      }
    }
    for (String name : bindings.keySet()) {
      if (!names.contains(name)) {
        int unused =
            database.transact(
                connection ->
                    JdbcStatements.update(
                        connection,
                        "DELETE FROM report_subscriber" + BY_NAME + " AND unsubscribed = 0",
                        report.tenant(),
                        report.kind().label(),
                        report.slug(),
                        name));
      }
    }
  }

  /** Stores or withdraws a user's opt-out. */
  public void setSubscribed(ContentKey report, Caller user, boolean subscribed) {
    put(report, new Binding(user.principal(), user.id(), !subscribed));
  }

  private void put(ContentKey report, Binding binding) {
    database.put(
        "UPDATE report_subscriber SET user_id = ?, unsubscribed = ?" + BY_NAME,
        "INSERT INTO report_subscriber (user_id, unsubscribed, tenant, kind, slug, user_name)"
            + " VALUES (?, ?, ?, ?, ?, ?)",
        binding.userId(),
        binding.unsubscribed() ? 1 : 0,
        report.tenant(),
        report.kind().label(),
        report.slug(),
        binding.name());
  }

  private Map<String, Binding> load(ContentKey report) {
    return database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    "SELECT user_name, user_id, unsubscribed FROM report_subscriber" + BY_REPORT,
                    row -> new Binding(row.getString(1), row.getString(2), row.getInt(3) == 1),
                    report.tenant(),
                    report.kind().label(),
                    report.slug()))
        .stream()
        .collect(Collectors.toMap(Binding::name, binding -> binding));
  }
}
