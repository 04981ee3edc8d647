package dev.weir.web.collaboration;

import dev.weir.content.Slug;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.query.Caller;
import dev.weir.crds.notebook.Notebook;
import dev.weir.database.ContentRepository;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.NotebookDocumentRepository;
import dev.weir.database.StoredContent;
import dev.weir.database.UnsavedNotebook;
import dev.weir.queue.NotebookNews;
import dev.weir.queue.Topics;
import dev.weir.web.content.ContentShelf;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notebooks that people write together at this web server and others. Thread-safe. */
public final class SharedNotebooks implements AutoCloseable {
  /** A larger edit is refused. */
  public static final int EDIT_BYTES_MAX = 1 << 20;

  /** Where somebody is, as the client says it; a longer text is refused. */
  public static final int PRESENCE_LETTERS_MAX = 4_000;

  private static final Logger LOG = LoggerFactory.getLogger(SharedNotebooks.class);

  /** Finds what no message told of: the server that carries them may be away, or another one. */
  private static final long LOOK_MILLIS = 3_000;

  /** More messages are not under way to other web servers; those look by themselves. */
  private static final int MESSAGES_MAX = 32;

  private final NotebookNews news;
  private final UserDirectory users;
  private final NotebookDocumentRepository repository;
  private final NotebookDocuments documents;
  private final NotebookScript script = new NotebookScript();

  /** Looks at edits as they come: they must not wait until a large notebook has been read. */
  private final NotebookScript checks = new NotebookScript();

  private final Semaphore messages = new Semaphore(MESSAGES_MAX);
  private final Map<String, Room> rooms = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("notebook-timer").factory());

  /** How often a notebook was found unsaved after the same edit. Only the timer's work uses it. */
  private Map<UnsavedNotebook, Integer> unsaved = Map.of();

  public SharedNotebooks(
      ContentShelf<Notebook, StoredContent> shelf,
      MetadataDatabase database,
      Topics topics,
      UserDirectory users) {
    this.news = new NotebookNews(topics);
    this.users = users;
    this.repository = new NotebookDocumentRepository(database);
    this.documents =
        new NotebookDocuments(shelf, new ContentRepository(database), repository, script);
    repeat();
  }

  /** Somebody's stay in a notebook. Closing it ends it. */
  public final class Visit implements AutoCloseable {
    private final String key;
    private final Room room;
    private final Visitor visitor;

    private Visit(String key, Room room, Visitor visitor) {
      this.key = key;
      this.room = room;
      this.visitor = visitor;
    }

    /**
     * Takes an edit, as Yjs writes it. It is acknowledged when it is in the metadata DB.
     *
     * @throws WeirException when it is not
     */
    public void edit(byte[] edit) {
      room.edit(visitor, edit);
    }

    /** Tells the others where the visitor is. */
    public void tell(String state) {
      room.tell(visitor, state);
    }

    @Override
    public void close() {
      if (room.leave(visitor)) {
        rooms.remove(key, room);
      }
    }
  }

  /**
   * Opens a notebook for somebody, who is sent its document and then everything that is written.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public Visit join(Visitor visitor, String slug) {
    String name = Slug.parse(slug).text();
    String tenant = visitor.caller().tenant();
    String key = tenant + "/" + name;
    while (true) {
      Room room = rooms.computeIfAbsent(key, unused -> new Room(this, tenant, name));
      Visit visit = new Visit(key, room, visitor);
      try {
        if (room.join(visitor)) {
          return visit;
        }
      } catch (RuntimeException e) {
        visit.close();
        throw e;
      }
      rooms.remove(key, room);
    }
  }

  /** Somebody has stored or deleted a notebook past those who write it. */
  public void changed(String tenant, String slug) {
    Room room = rooms.get(tenant + "/" + slug);
    if (room != null) {
      later(0, room::lookSafely);
    }
    publish(tenant, slug, "");
  }

  NotebookDocuments documents() {
    return documents;
  }

  NotebookDocumentRepository repository() {
    return repository;
  }

  NotebookScript checks() {
    return checks;
  }

  /** Gets ready for what people will write. */
  void prepare() {
    checks.prepare();
    script.prepare();
  }

  Topics.Subscription subscribe(String tenant, String slug, Consumer<String> listener) {
    return news.listen(tenant, slug, listener);
  }

  /** Sends a message to the rooms of the notebook at other web servers, without waiting. */
  void publish(String tenant, String slug, String message) {
    if (!messages.tryAcquire()) {
      return;
    }
    Thread.ofVirtual()
        .name("notebook-message")
        .start(
            () -> {
              try {
                news.tell(tenant, slug, message);
              } catch (WeirException e) {
                LOG.atDebug().addKeyValue("notebook", slug).setCause(e).log("others not told");
              } finally {
                messages.release();
              }
            });
  }

  /** Does something in a while, on a thread of its own. */
  void later(long millis, Runnable work) {
    try {
      var unused =
          timer.schedule(
              () -> Thread.ofVirtual().name("notebook-save").start(work),
              millis,
              TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException stopping) {
      LOG.debug("stopping");
    }
  }

  /** Stores what was written; why it cannot be, when it cannot. */
  @Nullable WeirException save(Caller caller, String slug) {
    try {
      documents.save(caller, slug);
      return null;
    } catch (WeirException e) {
      LOG.atDebug().addKeyValue("notebook", slug).setCause(e).log("notebook not stored");
      return e;
    }
  }

  private void repeat() {
    later(
        LOOK_MILLIS,
        () -> {
          try {
            rooms.values().forEach(Room::lookSafely);
            saveLeft();
          } catch (WeirException e) {
            LOG.atDebug().setCause(e).log("not looked for edits that were left");
          } finally {
            repeat();
          }
        });
  }

  /** Stores what was written at a web server that is gone. One that is there has been quicker. */
  private void saveLeft() {
    Map<UnsavedNotebook, Integer> now = new HashMap<>();
    for (UnsavedNotebook each : repository.listUnsaved()) {
      int times = unsaved.getOrDefault(each, 0) + 1;
      now.put(each, times);
      // Once: what could not be stored then cannot be until somebody changes it.
      if (times == 2) {
        users.find(each.tenant(), each.editor()).ifPresent(editor -> save(editor, each.slug()));
      }
    }
    unsaved = now;
  }

  @Override
  public void close() {
    timer.shutdownNow();
    script.close();
    checks.close();
  }
}
