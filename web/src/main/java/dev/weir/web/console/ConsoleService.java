package dev.weir.web.console;

import dev.weir.content.SharingChange;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.console.ConsoleRepository;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.console.StoredTab;
import dev.weir.database.content.Sharing;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.console.ConsoleTab;
import dev.weir.web.api.console.ConsoleTabRequest;
import dev.weir.web.api.console.SavedQueryRequest;
import dev.weir.web.api.console.SavedQueryResponse;
import dev.weir.web.content.VisitLog;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Manages saved queries and SQL console tabs. A saved query is private unless its owner shares it,
 * and always runs with the privileges of the user who runs it. Thread-safe.
 */
public final class ConsoleService {
  /** Maximum number of saved queries per user. */
  public static final int QUERIES_MAX = 1_000;

  /** Maximum number of tabs per user. */
  public static final int TABS_MAX = 100;

  private static final int TITLE_MAX = 200;
  private static final int STATEMENT_MAX = 1_000_000;
  private static final Pattern TAB_ID = Pattern.compile("[A-Za-z0-9_-]{1,36}");

  private final ConsoleRepository repository;
  private final VisitLog visits;
  private final AuditLog audit;
  private final InstantSource clock;

  public ConsoleService(
      ConsoleRepository repository, VisitLog visits, AuditLog audit, InstantSource clock) {
    this.repository = repository;
    this.visits = visits;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Lists the caller's own queries and those shared with the caller, most recently changed first.
   */
  public List<SavedQueryResponse> listQueries(Caller caller) {
    return repository.listQueries(caller).stream().map(query -> toResponse(caller, query)).toList();
  }

  /**
   * Returns a saved query.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if it does not exist or is private to another user
   */
  public SavedQueryResponse readQuery(Caller caller, String id) {
    StoredQuery query = loadQuery(caller, id);
    visits.visit(caller, ContentKind.QUERY, id);
    return toResponse(caller, query);
  }

  /**
   * Saves a new query.
   *
   * @throws WeirException BAD_REQUEST if the title or SQL is missing, or the caller has too many
   *     queries
   */
  public SavedQueryResponse addQuery(Caller caller, @Nullable SavedQueryRequest request) {
    SavedQueryRequest validated = check(request);
    if (repository.countQueries(caller) >= QUERIES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "You have reached the limit of " + QUERIES_MAX + " saved queries.",
          "Delete saved queries that you no longer need.");
    }
    return store(caller, UUID.randomUUID().toString(), caller.id(), List.of(), validated);
  }

  /**
   * Updates a saved query.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, or PERMISSION_DENIED if the caller may
   *     not make the change
   */
  public SavedQueryResponse putQuery(
      Caller caller, String id, @Nullable SavedQueryRequest request) {
    StoredQuery old = loadQuery(caller, id);
    if (!old.mayEdit(caller)) {
      throw notOwned(old);
    }
    SavedQueryRequest validated = check(request);
    if (validated.shared() != old.shared() && !caller.isAdminOr(old.owner())) {
      throw notOwned(old);
    }
    return store(caller, id, old.owner(), old.sharing().grants(), validated);
  }

  /**
   * Deletes a saved query. Tabs opened from it retain their SQL.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, or PERMISSION_DENIED if another user owns it
   */
  public void deleteQuery(Caller caller, String id) {
    StoredQuery old = loadOwnQuery(caller, id);
    repository.deleteQuery(caller.tenant(), id);
    audit.record(caller, "delete", "SavedQuery " + old.title(), AuditLog.OK);
  }

  /** Replaces the sharing of a query that {@link #loadOwnQuery} returned. */
  public void shareQuery(Caller caller, StoredQuery query, Sharing sharing) {
    repository.share(caller.tenant(), query.id(), sharing, clock.millis());
    audit.record(
        caller,
        "share",
        SharingChange.describe("SavedQuery " + query.title(), query.sharing(), sharing),
        AuditLog.OK);
  }

  /** Lists the caller's tabs in order. */
  public List<ConsoleTab> listTabs(Caller caller) {
    return repository.listTabs(caller).stream()
        .map(
            tab ->
                new ConsoleTab(
                    tab.id(),
                    tab.title(),
                    tab.statement(),
                    tab.savedQuery(),
                    ConsoleParameters.decode(tab.parameters())))
        .toList();
  }

  /**
   * Creates or updates one of the caller's tabs.
   *
   * @throws WeirException BAD_REQUEST for an invalid ID, an overlong field or too many tabs
   */
  public void putTab(Caller caller, String id, @Nullable ConsoleTabRequest request) {
    if (request == null || request.name() == null || request.sql() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request must contain both 'name' and 'sql'.",
          "Send {\"name\": \"…\", \"sql\": \"…\"}.");
    }
    if (!TAB_ID.matcher(id).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "Invalid tab ID '" + id + "'.",
          "Use up to 36 letters, digits, '-' and '_' for the tab ID.");
    }
    checkLength("name", request.name(), TITLE_MAX);
    checkLength("sql", request.sql(), STATEMENT_MAX);
    List<StoredTab> tabs = repository.listTabs(caller);
    if (tabs.size() >= TABS_MAX && tabs.stream().noneMatch(tab -> tab.id().equals(id))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "You have reached the limit of " + TABS_MAX + " tabs.",
          "Close tabs that you no longer need.");
    }
    repository.putTab(
        caller,
        new StoredTab(
            id,
            request.name(),
            request.sql(),
            ConsoleParameters.encode(request.parameters()),
            request.savedQuery(),
            clock.millis()));
  }

  /** Deletes one of the caller's tabs if it exists. */
  public void deleteTab(Caller caller, String id) {
    repository.deleteTab(caller, id);
  }

  private SavedQueryResponse store(
      Caller caller,
      String id,
      String owner,
      List<Sharing.Grant> grants,
      SavedQueryRequest validated) {
    StoredQuery query =
        new StoredQuery(
            caller.tenant(),
            id,
            validated.title().strip(),
            validated.sql(),
            ConsoleParameters.encode(validated.parameters()),
            owner,
            new Sharing(
                validated.shared() ? Sharing.Audience.EVERYONE : Sharing.Audience.PRIVATE, grants),
            clock.millis());
    repository.putQuery(query);
    audit.record(caller, "apply", "SavedQuery " + query.title(), AuditLog.OK);
    return toResponse(caller, query);
  }

  /**
   * Loads a query that the caller may view.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public StoredQuery loadQuery(Caller caller, String id) {
    return repository
        .findQuery(caller.tenant(), id)
        .filter(query -> caller.admin() || query.isListedFor(caller))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "The saved query does not exist or is not shared with you.",
                    "Ask the query's owner to share it."));
  }

  /**
   * Loads a query that the caller may share and delete.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, or PERMISSION_DENIED if another user owns it
   */
  public StoredQuery loadOwnQuery(Caller caller, String id) {
    StoredQuery query = loadQuery(caller, id);
    if (!caller.isAdminOr(query.owner())) {
      throw notOwned(query);
    }
    return query;
  }

  private static WeirException notOwned(StoredQuery query) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "The query '" + query.title() + "' belongs to " + Ids.name(query.owner()) + ".",
        "Save your changes as a new query.");
  }

  private static SavedQueryRequest check(@Nullable SavedQueryRequest request) {
    if (request == null
        || request.title() == null
        || request.title().isBlank()
        || request.sql() == null
        || request.sql().isBlank()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A saved query requires a title and SQL.",
          "Send {\"title\": \"…\", \"sql\": \"…\", \"shared\": false}.");
    }
    checkLength("title", request.title(), TITLE_MAX);
    checkLength("sql", request.sql(), STATEMENT_MAX);
    return request;
  }

  private static void checkLength(String field, String text, int max) {
    if (text.length() > max) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + field + "' is too long: " + text.length() + " characters.",
          "Use at most " + max + " characters.");
    }
  }

  private static SavedQueryResponse toResponse(Caller caller, StoredQuery query) {
    return new SavedQueryResponse(
        query.id(),
        query.title(),
        query.statement(),
        ConsoleParameters.decode(query.parameters()),
        query.shared(),
        Ids.name(query.owner()),
        query.mayEdit(caller),
        query.updatedEpochMillis());
  }
}
