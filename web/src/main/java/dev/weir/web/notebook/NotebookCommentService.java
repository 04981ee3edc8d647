package dev.weir.web.notebook;

import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.crds.notebook.Notebook;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.notebook.NotebookComment;
import dev.weir.database.notebook.NotebookCommentRepository;
import dev.weir.queue.NotebookEvents;
import dev.weir.web.api.notebook.CommentRequest;
import dev.weir.web.api.notebook.CommentResponse;
import dev.weir.web.api.notebook.PersonResponse;
import dev.weir.web.content.ContentStore;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages comments on notebook cells. Any user who may view a notebook may comment on it.
 * Thread-safe.
 */
public final class NotebookCommentService {
  /** Maximum length of a comment in characters. */
  public static final int LENGTH_MAX = 5_000;

  /** Maximum number of comments per notebook. */
  public static final int COMMENTS_MAX = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(NotebookCommentService.class);
  private static final int PEOPLE_MAX = 10;

  private final ContentStore<Notebook, StoredContent> store;
  private final NotebookCommentRepository comments;
  private final UserDirectory users;
  private final NotebookEvents events;
  private final InstantSource clock;

  NotebookCommentService(
      ContentStore<Notebook, StoredContent> store,
      NotebookCommentRepository comments,
      UserDirectory users,
      NotebookEvents events,
      InstantSource clock) {
    this.store = store;
    this.comments = comments;
    this.users = users;
    this.events = events;
    this.clock = clock;
  }

  /**
   * Lists a notebook's comments, oldest first.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public List<CommentResponse> list(Caller caller, String slug) {
    ContentSummary notebook = loadReadable(caller, slug);
    return comments.list(caller.tenant(), notebook.key().slug()).stream()
        .map(comment -> toResponse(caller, notebook, comment))
        .toList();
  }

  /**
   * Adds a comment to a cell or a reply to a thread. A reply reopens a resolved thread.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED, or BAD_REQUEST, for example if the
   *     comment mentions a user who may not view the notebook
   */
  public CommentResponse add(Caller caller, String slug, @Nullable CommentRequest request) {
    ContentSummary notebook = loadReadable(caller, slug);
    String text = text(request);
    String id = UUID.randomUUID().toString();
    String repliedTo = request == null ? null : request.thread();
    NotebookComment first = repliedTo == null ? null : find(notebook, repliedTo);
    String cell = first == null ? cell(notebook, request) : first.cell();
    if (comments.count(caller.tenant(), notebook.key().slug()) >= COMMENTS_MAX) {
      throw badRequest(
          "The notebook has reached the limit of " + COMMENTS_MAX + " comments.",
          "Delete resolved threads.");
    }
    NotebookComment comment =
        new NotebookComment(
            caller.tenant(),
            notebook.key().slug(),
            id,
            first == null ? id : first.thread(),
            cell,
            caller.id(),
            clock.millis(),
            null,
            text);
    comments.add(comment, mentioned(notebook, text));
    notifyChanged(notebook);
    return toResponse(caller, notebook, comment);
  }

  /**
   * Resolves or reopens a thread.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void resolve(Caller caller, String slug, String thread, boolean resolved) {
    ContentSummary notebook = loadReadable(caller, slug);
    comments.resolve(find(notebook, thread), resolved ? caller.principal() : null);
    notifyChanged(notebook);
  }

  /**
   * Deletes a comment. Deleting a thread's first comment deletes the whole thread.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, or PERMISSION_DENIED unless the caller wrote the
   *     comment or owns the notebook
   */
  public void delete(Caller caller, String slug, String id) {
    ContentSummary notebook = loadReadable(caller, slug);
    NotebookComment comment =
        comments.find(caller.tenant(), notebook.key().slug(), id).orElseThrow(() -> notFound(id));
    if (!isDeletable(caller, notebook, comment)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "You cannot delete a comment by " + Ids.name(comment.author()) + ".",
          "Ask the comment's author or the notebook's owner, " + notebook.owner() + ".");
    }
    comments.delete(comment);
    notifyChanged(notebook);
  }

  /**
   * Lists the users who can be mentioned, sorted by name.
   *
   * @param text case-insensitive substring of the name; empty to match all users
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public List<PersonResponse> findPeople(Caller caller, String slug, String text) {
    ContentSummary notebook = loadReadable(caller, slug);
    String needle = text.toLowerCase(Locale.ROOT);
    return users.list(caller.tenant()).stream()
        .filter(notebook::mayRead)
        .filter(
            person ->
                (person.principal() + " " + person.displayName())
                    .toLowerCase(Locale.ROOT)
                    .contains(needle))
        .limit(PEOPLE_MAX)
        .map(person -> new PersonResponse(person.principal(), person.displayName()))
        .toList();
  }

  private ContentSummary loadReadable(Caller caller, String slug) {
    Slug name = Slug.parse(slug);
    ContentSummary notebook =
        store
            .find(caller, name)
            .orElseThrow(
                () ->
                    ContentWriter.notFound(
                        new ContentKey(caller.tenant(), ContentKind.NOTEBOOK, name.text())))
            .summary();
    ContentWriter.checkReader(caller, notebook);
    return notebook;
  }

  private NotebookComment find(ContentSummary notebook, String thread) {
    return comments
        .find(notebook.key().tenant(), notebook.key().slug(), thread)
        .filter(NotebookComment::isFirst)
        .orElseThrow(() -> notFound(thread));
  }

  private static String text(@Nullable CommentRequest request) {
    String text = request == null ? "" : Objects.requireNonNullElse(request.text(), "").strip();
    if (text.isEmpty()) {
      throw badRequest("The comment has no text.", "Send {\"cell\": \"NAME\", \"text\": \"…\"}.");
    }
    if (text.length() > LENGTH_MAX) {
      throw badRequest(
          "The comment is too long: " + text.length() + " characters.",
          "Use at most " + LENGTH_MAX + " characters.");
    }
    return text;
  }

  private String cell(ContentSummary notebook, @Nullable CommentRequest request) {
    String cell = request == null ? null : request.cell();
    if (cell == null || !cell.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
      throw badRequest(
          "The comment does not specify a valid cell of the notebook '"
              + notebook.key().slug()
              + "'.",
          "Send {\"cell\": \"NAME\", \"text\": \"…\"}, or set 'thread' to reply to a "
              + "comment.");
    }
    return cell;
  }

  /**
   * Returns the IDs of the users mentioned with {@code @}. A name that matches no user is plain
   * text.
   */
  private List<String> mentioned(ContentSummary notebook, String text) {
    if (text.indexOf('@') < 0) {
      return List.of();
    }
    List<Caller> mentioned =
        users.list(notebook.key().tenant()).stream()
            .filter(person -> isMentioned(text, person.principal()))
            .toList();
    for (Caller person : mentioned) {
      if (!notebook.mayRead(person)) {
        throw badRequest(
            person.principal() + " does not have access to the notebook.",
            "Share the notebook with one of the mentioned user's roles first, or write the name "
                + "without '@'.");
      }
    }
    return mentioned.stream().map(Caller::id).toList();
  }

  private static boolean isMentioned(String text, String name) {
    return Pattern.compile(
            "(?<![\\w.@-])@" + Pattern.quote(name) + "(?![\\w@-]|\\.\\w)",
            Pattern.UNICODE_CHARACTER_CLASS)
        .matcher(text)
        .find();
  }

  private static boolean isDeletable(
      Caller caller, ContentSummary notebook, NotebookComment comment) {
    return notebook.isOwnedBy(caller) || comment.author().equals(caller.id());
  }

  private static CommentResponse toResponse(
      Caller caller, ContentSummary notebook, NotebookComment comment) {
    return new CommentResponse(
        comment.id(),
        comment.thread(),
        comment.cell(),
        Ids.name(comment.author()),
        comment.text(),
        comment.writtenEpochMillis(),
        comment.resolvedBy(),
        isDeletable(caller, notebook, comment));
  }

  /**
   * Notifies open pages on a best-effort basis. A page that misses the event sees the change when
   * reloaded.
   */
  private void notifyChanged(ContentSummary notebook) {
    try {
      events.publish(notebook.key().tenant(), notebook.key().slug(), "{\"type\":\"comments\"}");
    } catch (WeirException e) {
      LOG.atDebug().setCause(e).log("failed to publish comment event");
    }
  }

  private static WeirException notFound(String id) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "The notebook has no comment '" + id + "'.",
        "The comment may have been deleted. Reload the comments.");
  }

  private static WeirException badRequest(String message, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }
}
