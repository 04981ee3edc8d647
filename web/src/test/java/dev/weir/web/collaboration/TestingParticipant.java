package dev.weir.web.collaboration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.caller.Caller;
import dev.weir.database.notebook.NotebookDocument;
import dev.weir.database.notebook.NotebookEdit;
import dev.weir.web.collaboration.NotebookScript.Change;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A participant with its own local copy of the notebook's document. */
final class TestingParticipant implements Participant {
  private final Caller caller;
  private final NotebookScript script;
  private final List<byte[]> parts = new ArrayList<>();
  private final List<JsonNode> messages = new ArrayList<>();
  private boolean restarted;

  TestingParticipant(Caller caller, NotebookScript script) {
    this.caller = caller;
    this.script = script;
  }

  @Override
  public Caller caller() {
    return caller;
  }

  @Override
  public Caller recheck() {
    return caller;
  }

  @Override
  public synchronized void send(String message) {
    try {
      messages.add(new ObjectMapper().readTree(message));
    } catch (JsonProcessingException e) {
      throw new AssertionError(message, e);
    }
    notifyAll();
  }

  @Override
  public synchronized void send(byte[] edit) {
    parts.add(edit);
    notifyAll();
  }

  @Override
  public synchronized void restart() {
    restarted = true;
    notifyAll();
  }

  /**
   * Edits the notebook as a browser would. Other participants see the edit once it is acknowledged.
   */
  void write(CollaborationService.EditSession session, UnaryOperator<String> change) {

    Change created;
    synchronized (this) {
      // An edit that arrived between reading and changing the copy would be reverted.
      created = script.change(List.copyOf(parts), change.apply(spec()));
      parts.add(Objects.requireNonNull(created.edit(), "nothing was changed"));
    }
    session.edit(created.edit());
  }

  /** Returns the notebook spec from this participant's copy. */
  synchronized String spec() {
    return script.read(document()).spec();
  }

  /** Returns whether any update that this participant holds contains the text, even as deleted. */
  synchronized boolean holds(String text) {
    return parts.stream().anyMatch(part -> new String(part, StandardCharsets.UTF_8).contains(text));
  }

  private NotebookDocument document() {
    // Use a new ID to bypass the script's document cache.
    return new NotebookDocument(
        UUID.randomUUID().toString(),
        0,
        0,
        0,
        0,
        parts.getFirst(),
        parts.stream().skip(1).map(part -> new NotebookEdit(1, part)).toList());
  }

  /**
   * Waits until this participant's copy contains the text. Only the test's timeout limits the wait.
   */
  synchronized void awaitText(String text) throws InterruptedException {
    while (parts.isEmpty() || !spec().contains(text)) {
      wait();
    }
  }

  /** Waits for the first message that matches. */
  synchronized JsonNode await(Predicate<JsonNode> condition) throws InterruptedException {
    while (messages.stream().noneMatch(condition)) {
      wait();
    }
    return messages.stream().filter(condition).findFirst().orElseThrow();
  }

  synchronized void awaitRestart() throws InterruptedException {
    while (!restarted) {
      wait();
    }
  }
}
