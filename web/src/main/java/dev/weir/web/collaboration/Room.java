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
 * Those who have one notebook open at this web server. What they write goes into the metadata DB,
 * and from there to everybody else: other web servers are only told to look. Thread-safe.
 */
final class Room {
  private static final Logger LOG = LoggerFactory.getLogger(Room.class);

  /** Between the first edit and the notebook's being stored. */
  private static final long SAVE_MILLIS = 500;

  private static final long RETRY_MILLIS = 5_000;

  private final SharedNotebooks all;
  private final String tenant;
  private final String slug;
  private final Topics.Subscription subscription;
  private final List<Visitor> visitors = new CopyOnWriteArrayList<>();

  /** Whether a save is to come. */
  private final AtomicBoolean saving = new AtomicBoolean();

  /** Held while the notebook is stored: two at once would only be in each other's way. */
  private final ReentrantLock storing = new ReentrantLock();

  private final AtomicBoolean looking = new AtomicBoolean();

  /** Guarded by this, as all below. */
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
   * Lets somebody in and gives them the document.
   *
   * @return false when the room was closed meanwhile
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
    // Opening it may have made an edit of what somebody stored.
    look(null, 0);
    if (found.isPresent() && editable && found.get().lastEdit() > found.get().savedEdit()) {
      // Left by a server that was killed.
      saveSoon(visitor.caller(), SAVE_MILLIS);
    }
    return true;
  }

  /** Whether nobody is left. */
  synchronized boolean leave(Visitor visitor) {
    visitors.remove(visitor);
    if (visitors.isEmpty() && !closed) {
      closed = true;
      subscription.close();
    }
    return closed;
  }

  /**
   * Keeps an edit, acknowledges it, and then tells the others.
   *
   * @throws WeirException BAD_REQUEST, PERMISSION_DENIED, RESOURCE_NOT_FOUND, QUEUE_FULL,
   *     UNAVAILABLE: it was not kept
   */
  void edit(Visitor visitor, byte[] edit) {
    Caller caller = visitor.recheck();
    if (!all.documents().isEditable(caller, slug)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "You may read the notebook '" + slug + "', not write it.",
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

  /** Tells the others where somebody is. */
  void tell(Visitor from, String state) {
    if (!visitors.contains(from)) {
      return;
    }
    String message = TogetherMessages.presence(from.caller(), state);
    sendAll(message, from);
    all.publish(tenant, slug, message);
  }

  /** What another web server says: something for everybody here, or that there is something new. */
  private void hear(String message) {
    if (!message.isEmpty()) {
      sendAll(message, null);
    } else if (looking.compareAndSet(false, true)) {
      Thread.ofVirtual().name("notebook-look").start(this::lookSafely);
    }
  }

  /** Looks for what others have written or stored. */
  void lookSafely() {
    looking.set(false);
    try {
      look(null, 0);
    } catch (WeirException e) {
      LOG.atDebug().addKeyValue("notebook", slug).setCause(e).log("not looked for edits");
    }
  }

  /**
   * Sends everybody here what is new.
   *
   * @param author of the edit {@code own}, who has it
   */
  private synchronized void look(@Nullable Visitor author, long own) {
    if (closed) {
      return;
    }
    visitors.forEach(this::checkAccess);
    Optional<Progress> found = all.repository().findProgress(tenant, slug);
    if (!found.map(Progress::document).orElse("").equals(document)) {
      // The notebook is gone, or its document was begun.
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
   * Disconnects a visitor who may no longer see the notebook. The client reconnects, and the
   * refusal of that request tells the user why.
   *
   * @throws WeirException UNAVAILABLE: nothing may be sent until permissions can be checked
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

  /** Makes an edit of what somebody has stored past those who write. */
  private void take(Caller reader) {
    try {
      Optional<NotebookDocument> unused = all.documents().open(reader, slug, false);
    } catch (WeirException e) {
      LOG.atDebug().addKeyValue("notebook", slug).setCause(e).log("change not taken");
      return;
    }
    lookSafely();
    all.publish(tenant, slug, "");
  }

  /** Some edits are no longer kept one by one. */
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
      // Whoever writes from now on is saved the next time.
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
