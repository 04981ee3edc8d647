package dev.weir.web.console;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Ids;
import dev.weir.database.ConsoleRepository;
import dev.weir.database.StoredQuery;
import dev.weir.database.StoredTab;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.api.ConsoleTab;
import dev.weir.web.api.ConsoleTabRequest;
import dev.weir.web.api.SavedQueryAnswer;
import dev.weir.web.api.SavedQueryRequest;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Saved queries and the tabs of consoles. A query is its owner's, who may let everybody find it; it
 * always runs with the rights of who runs it. Thread-safe.
 */
public final class ConsoleService {
  /** A person may save so many queries. */
  public static final int QUERIES_MAX = 1_000;

  /** A person may have so many tabs. */
  public static final int TABS_MAX = 100;

  private static final int TITLE_MAX = 200;
  private static final int STATEMENT_MAX = 1_000_000;
  private static final Pattern TAB_ID = Pattern.compile("[A-Za-z0-9_-]{1,36}");

  private final ConsoleRepository repository;
  private final AuditLog audit;
  private final InstantSource clock;

  public ConsoleService(ConsoleRepository repository, AuditLog audit, InstantSource clock) {
    this.repository = repository;
    this.audit = audit;
    this.clock = clock;
  }

  /** The queries of the caller, and those that everybody may find; the newest change first. */
  public List<SavedQueryAnswer> listQueries(Caller caller) {
    return repository.listQueries(caller).stream().map(query -> answer(caller, query)).toList();
  }

  /**
   * A saved query.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, also when it is somebody else's alone
   */
  public SavedQueryAnswer readQuery(Caller caller, String id) {
    return answer(caller, find(caller, id));
  }

  /**
   * Saves a new query.
   *
   * @throws WeirException BAD_REQUEST without a title or text, or with too many of them
   */
  public SavedQueryAnswer addQuery(Caller caller, @Nullable SavedQueryRequest request) {
    SavedQueryRequest wanted = check(request);
    if (repository.countQueries(caller) >= QUERIES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "You have saved " + QUERIES_MAX + " queries, the most that somebody can have.",
          "Delete some that you no longer need.");
    }
    return store(caller, UUID.randomUUID().toString(), caller.id(), wanted);
  }

  /**
   * Changes a saved query.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED when it is somebody else's,
   *     BAD_REQUEST
   */
  public SavedQueryAnswer putQuery(Caller caller, String id, @Nullable SavedQueryRequest request) {
    StoredQuery old = findOwn(caller, id);
    return store(caller, id, old.owner(), check(request));
  }

  /**
   * Deletes a saved query. Tabs that were opened from it keep their text.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED when it is somebody else's
   */
  public void deleteQuery(Caller caller, String id) {
    StoredQuery old = findOwn(caller, id);
    repository.deleteQuery(caller.tenant(), id);
    audit.record(caller, "delete", "SavedQuery " + old.title(), AuditLog.OK);
  }

  /** The tabs of the caller, in order. */
  public List<ConsoleTab> listTabs(Caller caller) {
    return repository.listTabs(caller).stream()
        .map(tab -> new ConsoleTab(tab.id(), tab.title(), tab.statement(), tab.savedQuery()))
        .toList();
  }

  /**
   * Keeps a tab of the caller.
   *
   * @throws WeirException BAD_REQUEST for a wrong id, too long a text or too many tabs
   */
  public void putTab(Caller caller, String id, @Nullable ConsoleTabRequest request) {
    if (request == null || request.name() == null || request.sql() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request has no 'name' or no 'sql'.",
          "Send {\"name\": \"…\", \"sql\": \"…\"}.");
    }
    if (!TAB_ID.matcher(id).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "No tab can have the id '" + id + "'.",
          "Use up to 36 letters, digits, '-' and '_'.");
    }
    checkLength("name", request.name(), TITLE_MAX);
    checkLength("sql", request.sql(), STATEMENT_MAX);
    List<StoredTab> tabs = repository.listTabs(caller);
    if (tabs.size() >= TABS_MAX && tabs.stream().noneMatch(tab -> tab.id().equals(id))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "There are " + TABS_MAX + " tabs, the most that somebody can have.",
          "Close some.");
    }
    repository.putTab(
        caller,
        new StoredTab(id, request.name(), request.sql(), request.savedQuery(), clock.millis()));
  }

  /** Forgets a tab of the caller, when it is there. */
  public void deleteTab(Caller caller, String id) {
    repository.deleteTab(caller, id);
  }

  private SavedQueryAnswer store(Caller caller, String id, String owner, SavedQueryRequest wanted) {
    StoredQuery query =
        new StoredQuery(
            caller.tenant(),
            id,
            wanted.title().strip(),
            wanted.sql(),
            owner,
            wanted.shared(),
            clock.millis());
    repository.putQuery(query);
    audit.record(caller, "apply", "SavedQuery " + query.title(), AuditLog.OK);
    return answer(caller, query);
  }

  private StoredQuery find(Caller caller, String id) {
    return repository
        .findQuery(caller.tenant(), id)
        .filter(query -> query.shared() || isEditable(caller, query))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "There is no saved query of that id, or it is not shared with you.",
                    "Ask who sent you the link to share it."));
  }

  private StoredQuery findOwn(Caller caller, String id) {
    StoredQuery query = find(caller, id);
    if (!isEditable(caller, query)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The query '" + query.title() + "' belongs to " + Ids.name(query.owner()) + ".",
          "Save it as a new one.");
    }
    return query;
  }

  private static SavedQueryRequest check(@Nullable SavedQueryRequest request) {
    if (request == null
        || request.title() == null
        || request.title().isBlank()
        || request.sql() == null
        || request.sql().isBlank()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A saved query needs a title and a text.",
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
          "'" + field + "' has " + text.length() + " characters.",
          "Use at most " + max + ".");
    }
  }

  private static boolean isEditable(Caller caller, StoredQuery query) {
    return caller.isAdminOr(query.owner());
  }

  private static SavedQueryAnswer answer(Caller caller, StoredQuery query) {
    return new SavedQueryAnswer(
        query.id(),
        query.title(),
        query.statement(),
        query.shared(),
        Ids.name(query.owner()),
        isEditable(caller, query),
        query.updatedEpochMillis());
  }
}
