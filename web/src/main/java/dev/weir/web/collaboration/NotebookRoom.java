package dev.weir.web.collaboration;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.notebook.NotebookDocument;
import dev.weir.database.notebook.NotebookDocumentRepository.Progress;
import dev.weir.database.notebook.NotebookEdit;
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
final class NotebookRoom {
  private static final Logger LOG = LoggerFactory.getLogger(NotebookRoom.class);

  /** Delay between the first unsaved edit and saving the notebook. */
  private static final long SAVE_MILLIS = 500;

  private static final long RETRY_MILLIS = 5_000;

  private final CollaborationService service;
  private final String tenant;
  private final String slug;
  private final Topics.Subscription subscription;
  private final List<Participant> participants = new CopyOnWriteArrayList<>();

  /** Whether a save is scheduled. */
  private final AtomicBoolean saveScheduled = new AtomicBoolean();

  /** Serializes saves, because concurrent saves would only conflict. */
  private final ReentrantLock saveLock = new ReentrantLock();

  private final AtomicBoolean pollScheduled = new AtomicBoolean();

  /**
   * Whether the room has been closed. This field and those below it are guarded by {@code this}.
   */
  private boolean closed;

  private String document = "";
  private long lastSentEdit;
  private @Nullable WeirException saveFailure;

  NotebookRoom(CollaborationService service, String tenant, String slug) {
    this.service = service;
    this.tenant = tenant;
    this.slug = slug;
    this.subscription = service.subscribe(tenant, slug, this::onRemoteMessage);
  }

  /**
   * Adds a participant and sends them the document.
   *
   * @return false if the room has been closed
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  synchronized boolean join(Participant participant) {
    if (closed) {
      return false;
    }
    boolean editable = service.documents().isEditable(participant.caller(), slug);
    Optional<NotebookDocument> found =
        service.documents().open(participant.caller(), slug, editable);
    String id = found.map(NotebookDocument::id).orElse("");
    if (!id.equals(document)) {
      participants.forEach(Participant::restart);
      participants.clear();
      document = id;
      lastSentEdit = found.map(NotebookDocument::lastEdit).orElse(0L);
    }
    List<byte[]> parts =
        found.map(each -> service.documents().listUpdates(each, editable)).orElse(List.of());
    participant.send(CollaborationMessages.joined(id, editable, parts.size()));
    parts.forEach(participant::send);
    if (saveFailure != null) {
      participant.send(CollaborationMessages.stored(saveFailure));
    }
    participants.add(participant);
    // If the notebook was changed outside of collaborative editing, opening its document has
    // recorded that change as an edit. Send any such edit to the participants.
    poll(null, 0);
    if (found.isPresent() && editable && found.get().lastEdit() > found.get().savedEdit()) {
      // Save edits left unsaved by a server that crashed.
      scheduleSave(participant.caller(), SAVE_MILLIS);
    }
    return true;
  }

  /** Removes a participant and returns whether the room is now closed. */
  synchronized boolean leave(Participant participant) {
    participants.remove(participant);
    if (participants.isEmpty() && !closed) {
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
  void edit(Participant participant, byte[] edit) {
    Caller caller = participant.recheck();
    if (!service.documents().isEditable(caller, slug)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "You have read-only access to the notebook '" + slug + "'.",
          "Ask the notebook's owner or an administrator for edit access, or save a copy.");
    }
    service.checks().check(edit);
    String id;
    synchronized (this) {
      id = document;
    }
    OptionalLong number = service.repository().add(id, caller.id(), edit);
    if (number.isEmpty()) {
      participant.restart();
      return;
    }
    participant.send(CollaborationMessages.SAVED);
    service.publish(tenant, slug, "");
    scheduleSave(caller, SAVE_MILLIS);
    poll(participant, number.getAsLong());
  }

  /** Broadcasts a participant's presence to the other participants. */
  void broadcastPresence(Participant from, String state) {
    if (!participants.contains(from)) {
      return;
    }
    String message = CollaborationMessages.presence(from.caller(), state);
    broadcast(message, from);
    service.publish(tenant, slug, message);
  }

  /**
   * Handles a message from another web server. An empty message signals new edits; any other is
   * forwarded to all participants.
   */
  private void onRemoteMessage(String message) {
    if (!message.isEmpty()) {
      broadcast(message, null);
    } else if (pollScheduled.compareAndSet(false, true)) {
      Thread.ofVirtual().name("notebook-look").start(this::pollSafely);
    }
  }

  /** Polls for new edits and external changes, logging any failure. */
  void pollSafely() {
    pollScheduled.set(false);
    try {
      poll(null, 0);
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
   * @param author the participant who made edit number {@code authorEdit} and need not receive it
   */
  private synchronized void poll(@Nullable Participant author, long authorEdit) {
    if (closed) {
      return;
    }
    participants.forEach(this::checkAccess);
    Optional<Progress> found = service.repository().findProgress(tenant, slug);
    if (!found.map(Progress::document).orElse("").equals(document)) {
      // The notebook was deleted, or its Yjs document has just been created. Make all participants
      // rejoin to get the current state.
      participants.forEach(Participant::restart);
      return;
    }
    if (found.isEmpty()) {
      return;
    }
    Progress now = found.get();
    if (now.lastEdit() > lastSentEdit) {
      List<NotebookEdit> edits = service.repository().listAfter(document, lastSentEdit);
      if (edits.isEmpty() || edits.getFirst().number() != lastSentEdit + 1) {
        sendFullState();
      } else {
        lastSentEdit = edits.getLast().number();
        edits.forEach(edit -> send(edit, edit.number() == authorEdit ? author : null));
      }
    }
    if (now.changed() && !participants.isEmpty()) {
      Caller reader = participants.getFirst().caller();
      service.schedule(0, () -> applyExternalChange(reader));
    }
  }

  /**
   * Disconnects a participant who may no longer view the notebook. The client learns the reason
   * when it reconnects and is rejected.
   *
   * @throws WeirException UNAVAILABLE if permissions cannot be checked, in which case nothing may
   *     be sent
   */
  private void checkAccess(Participant participant) {
    try {
      if (service.documents().isReadable(participant.recheck(), slug)) {
        return;
      }
    } catch (WeirException e) {
      if (e.code() != ErrorCode.UNAUTHENTICATED) {
        throw e;
      }
    }
    participants.remove(participant);
    participant.restart();
  }

  private void send(NotebookEdit edit, @Nullable Participant excluded) {
    for (Participant participant : participants) {
      if (participant != excluded) {
        participant.send(edit.content());
      }
    }
  }

  /**
   * Applies a change that was made to the stored notebook outside of collaborative editing to the
   * Yjs document, and sends the resulting edit to the participants.
   */
  private void applyExternalChange(Caller reader) {
    try {
      Optional<NotebookDocument> unused = service.documents().open(reader, slug, false);
    } catch (WeirException e) {
      LOG.atDebug()
          .addKeyValue("notebook", slug)
          .setCause(e)
          .log("failed to apply external notebook change");
      return;
    }
    pollSafely();
    service.publish(tenant, slug, "");
  }

  /**
   * Sends the whole Yjs document to the participants. This is needed when edits that they have not
   * received were compacted and no longer exist individually.
   */
  private void sendFullState() {
    service
        .repository()
        .find(tenant, slug)
        .filter(whole -> whole.id().equals(document))
        .ifPresent(
            whole -> {
              lastSentEdit = whole.lastEdit();
              whole
                  .updates()
                  .forEach(part -> participants.forEach(participant -> participant.send(part)));
            });
  }

  private void broadcast(String message, @Nullable Participant excluded) {
    for (Participant participant : participants) {
      if (participant != excluded) {
        participant.send(message);
      }
    }
  }

  private void scheduleSave(Caller caller, long millis) {
    if (saveScheduled.compareAndSet(false, true)) {
      service.schedule(millis, () -> save(caller));
    }
  }

  private void save(Caller caller) {
    WeirException failure;
    saveLock.lock();
    try {
      // Clear the flag before saving, so that edits that arrive during the save schedule another
      // save.
      saveScheduled.set(false);
      failure = service.save(caller, slug);
    } finally {
      saveLock.unlock();
    }
    synchronized (this) {
      saveFailure = failure;
    }
    String message = CollaborationMessages.stored(failure);
    broadcast(message, null);
    service.publish(tenant, slug, message);
    service.publish(tenant, slug, "");
    pollSafely();
    if (failure != null && failure.code() == ErrorCode.UNAVAILABLE) {
      scheduleSave(caller, RETRY_MILLIS);
    }
  }
}
