package dev.weir.web.notebook;

import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Ids;
import dev.weir.crds.notebook.Notebook;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentSummary;
import dev.weir.database.NotebookComment;
import dev.weir.database.NotebookCommentRepository;
import dev.weir.database.StoredContent;
import dev.weir.queue.NotebookNews;
import dev.weir.web.api.CommentAnswer;
import dev.weir.web.api.CommentRequest;
import dev.weir.web.api.PersonAnswer;
import dev.weir.web.content.ContentShelf;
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
 * Comments on the cells of notebooks. Everybody who may read a notebook may comment on its cells.
 * Thread-safe.
 */
public final class NotebookComments {
  /** A longer text is refused. */
  public static final int LETTERS_MAX = 5_000;

  /** A notebook has no more of them. */
  public static final int COMMENTS_MAX = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(NotebookComments.class);
  private static final int PEOPLE_MAX = 10;

  private final ContentShelf<Notebook, StoredContent> shelf;
  private final NotebookCommentRepository comments;
  private final UserDirectory users;
  private final NotebookNews news;
  private final InstantSource clock;

  NotebookComments(
      ContentShelf<Notebook, StoredContent> shelf,
      NotebookCommentRepository comments,
      UserDirectory users,
      NotebookNews news,
      InstantSource clock) {
    this.shelf = shelf;
    this.comments = comments;
    this.users = users;
    this.news = news;
    this.clock = clock;
  }

  /**
   * All comments on a notebook, the oldest first.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public List<CommentAnswer> list(Caller caller, String slug) {
    ContentSummary notebook = open(caller, slug);
    return comments.list(caller.tenant(), notebook.key().slug()).stream()
        .map(comment -> answer(caller, notebook, comment))
        .toList();
  }

  /**
   * Says something about a cell, or answers a thread, which is open again then.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED; BAD_REQUEST, also when it asks
   *     somebody to look who may not see the notebook
   */
  public CommentAnswer add(Caller caller, String slug, @Nullable CommentRequest request) {
    ContentSummary notebook = open(caller, slug);
    String text = text(request);
    String id = UUID.randomUUID().toString();
    String answered = request == null ? null : request.thread();
    NotebookComment first = answered == null ? null : find(notebook, answered);
    String cell = first == null ? cell(notebook, request) : first.cell();
    if (comments.count(caller.tenant(), notebook.key().slug()) >= COMMENTS_MAX) {
      throw refused(
          "The notebook has " + COMMENTS_MAX + " comments, the most that one can have.",
          "Delete threads that are settled.");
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
    tell(notebook);
    return answer(caller, notebook, comment);
  }

  /**
   * Settles a thread, or opens it again.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public void resolve(Caller caller, String slug, String thread, boolean resolved) {
    ContentSummary notebook = open(caller, slug);
    comments.resolve(find(notebook, thread), resolved ? caller.principal() : null);
    tell(notebook);
  }

  /**
   * Deletes a comment; with the first of a thread the whole of it.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED for those of others in somebody
   *     else's notebook
   */
  public void delete(Caller caller, String slug, String id) {
    ContentSummary notebook = open(caller, slug);
    NotebookComment comment =
        comments.find(caller.tenant(), notebook.key().slug(), id).orElseThrow(() -> notFound(id));
    if (!isDeletable(caller, notebook, comment)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The comment is " + Ids.name(comment.author()) + "'s.",
          "Ask them, or " + notebook.owner() + ", whose notebook it is.");
    }
    comments.delete(comment);
    tell(notebook);
  }

  /**
   * Who can be asked to look, by name.
   *
   * @param text that their names contain, in any case; empty: anybody
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public List<PersonAnswer> findPeople(Caller caller, String slug, String text) {
    ContentSummary notebook = open(caller, slug);
    String wanted = text.toLowerCase(Locale.ROOT);
    return users.list(caller.tenant()).stream()
        .filter(notebook::mayRead)
        .filter(
            person ->
                (person.principal() + " " + person.displayName())
                    .toLowerCase(Locale.ROOT)
                    .contains(wanted))
        .limit(PEOPLE_MAX)
        .map(person -> new PersonAnswer(person.principal(), person.displayName()))
        .toList();
  }

  private ContentSummary open(Caller caller, String slug) {
    Slug name = Slug.parse(slug);
    ContentSummary notebook =
        shelf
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
      throw refused("The comment has no text.", "Send {\"cell\": \"NAME\", \"text\": \"…\"}.");
    }
    if (text.length() > LETTERS_MAX) {
      throw refused(
          "The comment has " + text.length() + " characters.", "Use at most " + LETTERS_MAX + ".");
    }
    return text;
  }

  private String cell(ContentSummary notebook, @Nullable CommentRequest request) {
    String cell = request == null ? null : request.cell();
    if (cell == null || !cell.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
      throw refused(
          "The comment names no cell of the notebook '" + notebook.key().slug() + "'.",
          "Send {\"cell\": \"NAME\", \"text\": \"…\"}, or the 'thread' that it answers.");
    }
    return cell;
  }

  /** People whose names stand behind an {@code @}. Everything else behind one is only text. */
  private List<String> mentioned(ContentSummary notebook, String text) {
    if (text.indexOf('@') < 0) {
      return List.of();
    }
    List<Caller> asked =
        users.list(notebook.key().tenant()).stream()
            .filter(person -> isMentioned(text, person.principal()))
            .toList();
    for (Caller person : asked) {
      if (!notebook.mayRead(person)) {
        throw refused(
            person.principal() + " may not see the notebook.",
            "Share it with one of their roles first, or write the name without '@'.");
      }
    }
    return asked.stream().map(Caller::id).toList();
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

  private static CommentAnswer answer(
      Caller caller, ContentSummary notebook, NotebookComment comment) {
    return new CommentAnswer(
        comment.id(),
        comment.thread(),
        comment.cell(),
        Ids.name(comment.author()),
        comment.text(),
        comment.writtenEpochMillis(),
        comment.resolvedBy(),
        isDeletable(caller, notebook, comment));
  }

  /** Pages that are not told see it when they are opened again. */
  private void tell(ContentSummary notebook) {
    try {
      news.tell(notebook.key().tenant(), notebook.key().slug(), "{\"type\":\"comments\"}");
    } catch (WeirException e) {
      LOG.atDebug().setCause(e).log("pages not told of a comment");
    }
  }

  private static WeirException notFound(String id) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "The notebook has no comment '" + id + "'.",
        "Somebody may have deleted it: read the comments again.");
  }

  private static WeirException refused(String what, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, what, hint);
  }
}
