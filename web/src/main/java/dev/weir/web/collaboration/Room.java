package dev.weir.web.collaboration;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.database.NotebookDocument;
import dev.weir.database.NotebookDocumentRepository.Progress;
import dev.weir.database.NotebookEdit;
import dev.weir.queue.Topics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The participants who have one notebook open on this web server. Edits are distributed through the
 * metadata DB; other web servers are only notified to poll it. Thread-safe.
 */
final class Room {
  private static final Logger LOG = LoggerFactory.getLogger(Room.class);

  /** Delay between the first unsaved edit and saving the notebook. */
  private static final long SAVE_MILLIS = 500;

  private static final long RETRY_MILLIS = 5_000;

  private final SharedNotebooks all;
  private final String tenant;
  private final String slug;
  private final Topics.Subscription subscription;
  private final List<Visitor> visitors = new CopyOnWriteArrayList<>();

  /** Whether a save is scheduled. */
  private final AtomicBoolean saving = new AtomicBoolean();

  /** Serializes saves, because concurrent saves would only conflict. */
  private final ReentrantLock storing = new ReentrantLock();

  private final AtomicBoolean looking = new AtomicBoolean();

  /** This and the following fields are guarded by this. */
  private boolean closed;

  private String document = "";
  private long seen;
  private @Nullable WeirException refusal;

  Room(SharedNotebooks all, String tenant, String slug) {
    this.all = all;
    this.tenant = tenant;
    this.slug = slug;
    this.subscription = all.subscribe(tenant, slug, this::hear);
  }

  /**
   * Adds a participant and sends them the document.
   *
   * @return false if the room has been closed
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  synchronized boolean join(Visitor visitor) {
    if (closed) {
      return false;
    }
    boolean editable = all.documents().isEditable(visitor.caller(), slug);
    if (editable) {
      all.prepare();
    }
    Optional<NotebookDocument> found = all.documents().open(visitor.caller(), slug, editable);
    String id = found.map(NotebookDocument::id).orElse("");
    if (!id.equals(document)) {
      visitors.forEach(Visitor::restart);
      visitors.clear();
      document = id;
      seen = found.map(NotebookDocument::lastEdit).orElse(0L);
    }
    List<byte[]> parts = found.map(NotebookDocument::parts).orElse(List.of());
    visitor.send(TogetherMessages.joined(id, editable, parts.size()));
    parts.forEach(visitor::send);
    if (refusal != null) {
      visitor.send(TogetherMessages.stored(refusal));
    }
    visitors.add(visitor);
    // Opening the document may have turned an external change into an edit.
    look(null, 0);
    if (found.isPresent() && editable && found.get().lastEdit() > found.get().savedEdit()) {
      // Save edits left unsaved by a server that crashed.
      saveSoon(visitor.caller(), SAVE_MILLIS);
    }
    return true;
  }

  /** Removes a participant and returns whether the room is now closed. */
  synchronized boolean leave(Visitor visitor) {
    visitors.remove(visitor);
    if (visitors.isEmpty() && !closed) {
      closed = true;
      subscription.close();
    }
    return closed;
  }

  /**
   * Stores an edit, acknowledges it, and broadcasts it to the other participants.
   *
   * @throws WeirException BAD_REQUEST, PERMISSION_DENIED, RESOURCE_NOT_FOUND, QUEUE_FULL or
   *     UNAVAILABLE if the edit was not stored
   */
  void edit(Visitor visitor, byte[] edit) {
    Caller caller = visitor.recheck();
    if (!all.documents().isEditable(caller, slug)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "You have read-only access to the notebook '" + slug + "'.",
          "Ask its owner or an administrator, or save a copy.");
    }
    all.checks().check(edit);
    String id;
    synchronized (this) {
      id = document;
    }
    OptionalLong number = all.repository().add(id, caller.id(), edit);
    if (number.isEmpty()) {
      visitor.restart();
      return;
    }
    visitor.send(TogetherMessages.SAVED);
    all.publish(tenant, slug, "");
    saveSoon(caller, SAVE_MILLIS);
    look(visitor, number.getAsLong());
  }

  /** Broadcasts a participant's presence to the other participants. */
  void tell(Visitor from, String state) {
    if (!visitors.contains(from)) {
      return;
    }
    String message = TogetherMessages.presence(from.caller(), state);
    sendAll(message, from);
    all.publish(tenant, slug, message);
  }

  /**
   * Handles a message from another web server. An empty message signals new edits; any other is
   * forwarded to all participants.
   */
  private void hear(String message) {
    if (!message.isEmpty()) {
      sendAll(message, null);
    } else if (looking.compareAndSet(false, true)) {
      Thread.ofVirtual().name("notebook-look").start(this::lookSafely);
    }
  }

  /** Polls for new edits and external changes, logging any failure. */
  void lookSafely() {
    looking.set(false);
    try {
      look(null, 0);
    } catch (WeirException e) {
      LOG.atDebug()
          .addKeyValue("notebook", slug)
          .setCause(e)
          .log("failed to poll for notebook edits");
    }
  }

  /**
   * Sends new edits to all participants.
   *
   * @param author the participant who made edit number {@code own} and need not receive it
   */
  private synchronized void look(@Nullable Visitor author, long own) {
    if (closed) {
      return;
    }
    visitors.forEach(this::checkAccess);
    Optional<Progress> found = all.repository().findProgress(tenant, slug);
    if (!found.map(Progress::document).orElse("").equals(document)) {
      // The notebook was deleted, or its document was newly created.
      visitors.forEach(Visitor::restart);
      return;
    }
    if (found.isEmpty()) {
      return;
    }
    Progress now = found.get();
    if (now.lastEdit() > seen) {
      List<NotebookEdit> edits = all.repository().listAfter(document, seen);
      if (edits.isEmpty() || edits.getFirst().number() != seen + 1) {
        sendWhole();
      } else {
        seen = edits.getLast().number();
        edits.forEach(edit -> send(edit, edit.number() == own ? author : null));
      }
    }
    if (now.changed() && !visitors.isEmpty()) {
      Caller reader = visitors.getFirst().caller();
      all.later(0, () -> take(reader));
    }
  }

  /**
   * Disconnects a participant who may no longer view the notebook. The client reconnects, and the
   * rejection of that request shows the reason.
   *
   * @throws WeirException UNAVAILABLE if permissions cannot be checked, in which case nothing may
   *     be sent
   */
  private void checkAccess(Visitor visitor) {
    try {
      if (all.documents().isReadable(visitor.recheck(), slug)) {
        return;
      }
    } catch (WeirException e) {
      if (e.code() != ErrorCode.UNAUTHENTICATED) {
        throw e;
      }
    }
    visitors.remove(visitor);
    visitor.restart();
  }

  private void send(NotebookEdit edit, @Nullable Visitor but) {
    for (Visitor visitor : visitors) {
      if (visitor != but) {
        visitor.send(edit.content());
      }
    }
  }

  /** Applies an external change of the stored notebook to the document and distributes it. */
  private void take(Caller reader) {
    try {
      Optional<NotebookDocument> unused = all.documents().open(reader, slug, false);
    } catch (WeirException e) {
      LOG.atDebug()
          .addKeyValue("notebook", slug)
          .setCause(e)
          .log("failed to apply external notebook change");
      return;
    }
    lookSafely();
    all.publish(tenant, slug, "");
  }

  /** Sends the whole document, because some of the missing edits have been compacted. */
  private void sendWhole() {
    all.repository()
        .find(tenant, slug)
        .filter(whole -> whole.id().equals(document))
        .ifPresent(
            whole -> {
              seen = whole.lastEdit();
              whole.parts().forEach(part -> visitors.forEach(visitor -> visitor.send(part)));
            });
  }

  private void sendAll(String message, @Nullable Visitor but) {
    for (Visitor visitor : visitors) {
      if (visitor != but) {
        visitor.send(message);
      }
    }
  }

  private void saveSoon(Caller caller, long millis) {
    if (saving.compareAndSet(false, true)) {
      all.later(millis, () -> save(caller));
    }
  }

  private void save(Caller caller) {
    WeirException failure;
    storing.lock();
    try {
      // Edits from this point on schedule another save.
      saving.set(false);
      failure = all.save(caller, slug);
    } finally {
      storing.unlock();
    }
    synchronized (this) {
      refusal = failure;
    }
    String message = TogetherMessages.stored(failure);
    sendAll(message, null);
    all.publish(tenant, slug, message);
    all.publish(tenant, slug, "");
    lookSafely();
    if (failure != null && failure.code() == ErrorCode.UNAVAILABLE) {
      saveSoon(caller, RETRY_MILLIS);
    }
  }
}
