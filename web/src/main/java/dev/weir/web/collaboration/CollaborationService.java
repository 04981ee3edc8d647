package dev.weir.web.collaboration;

import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.crds.notebook.Notebook;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.notebook.NotebookDocumentRepository;
import dev.weir.database.notebook.UnsavedNotebook;
import dev.weir.queue.NotebookEvents;
import dev.weir.queue.Topics;
import dev.weir.web.content.ContentStore;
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

/** Coordinates collaborative editing of notebooks across web servers. Thread-safe. */
public final class CollaborationService implements AutoCloseable {
  /** Maximum size of one edit. */
  public static final int EDIT_BYTES_MAX = 1 << 20;

  /** Maximum length of a client's presence state. */
  public static final int PRESENCE_LENGTH_MAX = 4_000;

  private static final Logger LOG = LoggerFactory.getLogger(CollaborationService.class);

  /**
   * How often the metadata DB is polled for edits. Polling finds edits whose notification was lost,
   * for example while the message broker was unavailable or being replaced.
   */
  private static final long POLL_MILLIS = 3_000;

  /**
   * Maximum number of in-flight messages to other web servers. Further messages are dropped, which
   * loses no edits because those servers also poll the metadata DB.
   */
  private static final int MESSAGES_MAX = 32;

  private final NotebookEvents events;
  private final UserDirectory users;
  private final NotebookDocumentRepository repository;
  private final NotebookSynchronizer documents;
  private final NotebookScript script = new NotebookScript();

  /**
   * A second instance of the notebook script, used only to validate edits, so that validation does
   * not wait while the first instance reads a large notebook.
   */
  private final NotebookScript checks = new NotebookScript();

  private final Semaphore messages = new Semaphore(MESSAGES_MAX);
  private final Map<String, NotebookRoom> rooms = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("notebook-timer").factory());

  /**
   * For each notebook with unsaved edits, the number of consecutive polls that found the same last
   * edit still unsaved. Used only by the timer task.
   */
  private Map<UnsavedNotebook, Integer> unsaved = Map.of();

  public CollaborationService(
      ContentStore<Notebook, StoredContent> store,
      MetadataDatabase database,
      Topics topics,
      UserDirectory users) {
    this.events = new NotebookEvents(topics);
    this.users = users;
    this.repository = new NotebookDocumentRepository(database);
    this.documents =
        new NotebookSynchronizer(store, new ContentRepository(database), repository, script);
    schedulePoll();
  }

  /** A participant's editing session in one notebook. Closing it leaves the notebook. */
  public final class EditSession implements AutoCloseable {
    private final String key;
    private final NotebookRoom room;
    private final Participant participant;

    private EditSession(String key, NotebookRoom room, Participant participant) {
      this.key = key;
      this.room = room;
      this.participant = participant;
    }

    /**
     * Applies a Yjs update, which is acknowledged once it is stored in the metadata DB.
     *
     * @throws WeirException if it could not be stored
     */
    public void edit(byte[] edit) {
      room.edit(participant, edit);
    }

    /** Broadcasts the participant's presence state. */
    public void updatePresence(String state) {
      room.broadcastPresence(participant, state);
    }

    @Override
    public void close() {
      if (room.leave(participant)) {
        rooms.remove(key, room);
      }
    }
  }

  /**
   * Joins a notebook. The participant receives the current document, followed by all later edits.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public EditSession join(Participant participant, String slug) {
    String name = Slug.parse(slug).text();
    String tenant = participant.caller().tenant();
    String key = tenant + "/" + name;
    while (true) {
      NotebookRoom room =
          rooms.computeIfAbsent(key, unused -> new NotebookRoom(this, tenant, name));
      EditSession session = new EditSession(key, room, participant);
      try {
        if (room.join(participant)) {
          return session;
        }
      } catch (RuntimeException e) {
        session.close();
        throw e;
      }
      rooms.remove(key, room);
    }
  }

  /**
   * Notifies participants that a notebook was stored or deleted outside of collaborative editing.
   */
  public void notifyExternalChange(String tenant, String slug) {
    NotebookRoom room = rooms.get(tenant + "/" + slug);
    if (room != null) {
      schedule(0, room::pollSafely);
    }
    publish(tenant, slug, "");
  }

  /**
   * Saves the edits that were acknowledged but are not yet part of the stored notebook.
   *
   * @throws WeirException if the edited notebook cannot be saved
   */
  public void flush(Caller caller, String slug) {
    documents.save(caller, slug);
  }

  NotebookSynchronizer documents() {
    return documents;
  }

  NotebookDocumentRepository repository() {
    return repository;
  }

  NotebookScript checks() {
    return checks;
  }

  Topics.Subscription subscribe(String tenant, String slug, Consumer<String> listener) {
    return events.subscribe(tenant, slug, listener);
  }

  /** Asynchronously sends a message to the other web servers on which the notebook is open. */
  void publish(String tenant, String slug, String message) {
    if (!messages.tryAcquire()) {
      return;
    }
    Thread.ofVirtual()
        .name("notebook-message")
        .start(
            () -> {
              try {
                events.publish(tenant, slug, message);
              } catch (WeirException e) {
                LOG.atDebug()
                    .addKeyValue("notebook", slug)
                    .setCause(e)
                    .log("failed to publish notebook event");
              } finally {
                messages.release();
              }
            });
  }

  /** Runs a task on a new virtual thread after a delay. */
  void schedule(long millis, Runnable work) {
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

  /** Saves pending edits. Returns the failure, or null on success. */
  @Nullable WeirException save(Caller caller, String slug) {
    try {
      documents.save(caller, slug);
      return null;
    } catch (WeirException e) {
      LOG.atDebug().addKeyValue("notebook", slug).setCause(e).log("failed to save notebook");
      return e;
    }
  }

  private void schedulePoll() {
    schedule(
        POLL_MILLIS,
        () -> {
          try {
            rooms.values().forEach(NotebookRoom::pollSafely);
            saveAbandonedEdits();
          } catch (WeirException e) {
            LOG.atDebug().setCause(e).log("failed to check for unsaved notebook edits");
          } finally {
            schedulePoll();
          }
        });
  }

  /**
   * Saves notebook edits that a stopped web server left unsaved. Edits count as abandoned when two
   * consecutive polls find them unsaved; a running server would have saved them by then.
   */
  private void saveAbandonedEdits() {
    Map<UnsavedNotebook, Integer> now = new HashMap<>();
    for (UnsavedNotebook each : repository.listUnsaved()) {
      int times = unsaved.getOrDefault(each, 0) + 1;
      now.put(each, times);
      // Save on the second poll only. If that save fails, retrying cannot succeed until the
      // document changes again.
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
