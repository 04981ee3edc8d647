package dev.weir.queue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.CellProgress;
import dev.weir.contracts.json.JsonMappers;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes events about open notebooks between web servers and workers. Every web server forwards
 * a non-empty message to its connected browsers; an empty message signals that there are changes to
 * load. Thread-safe.
 */
public final class NotebookEvents {
  private static final Logger LOG = LoggerFactory.getLogger(NotebookEvents.class);
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final Topics topics;
  private final String sender = UUID.randomUUID().toString();

  public NotebookEvents(Topics topics) {
    this.topics = topics;
  }

  /**
   * Publishes a message to all subscribers except those of this instance.
   *
   * @throws WeirException UNAVAILABLE
   */
  public void publish(String tenant, String notebook, String message) {
    topics.publish(topic(tenant, notebook), sender + "\n" + message);
  }

  /** Publishes a cell's progress on a best-effort basis. Pages that miss it catch up later. */
  public void publish(String tenant, String notebook, CellProgress run) {
    ObjectNode message = JSON.createObjectNode().put("type", "run");
    message.set("run", JSON.valueToTree(run));
    try {
      publish(tenant, notebook, message.toString());
    } catch (WeirException e) {
      LOG.atDebug()
          .addKeyValue("notebook", notebook)
          .setCause(e)
          .log("cannot publish cell progress");
    }
  }

  /**
   * Subscribes to the messages that other instances publish for a notebook. The listener must not
   * block.
   */
  public Topics.Subscription subscribe(String tenant, String notebook, Consumer<String> listener) {
    return topics.subscribe(
        topic(tenant, notebook),
        message -> {
          int end = message.indexOf('\n');
          if (!message.substring(0, end).equals(sender)) {
            listener.accept(message.substring(end + 1));
          }
        });
  }

  private static String topic(String tenant, String notebook) {
    return "notebook/" + tenant + "/" + notebook;
  }
}
