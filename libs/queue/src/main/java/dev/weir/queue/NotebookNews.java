package dev.weir.queue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.CellProgress;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What web servers and workers tell one another about the notebooks that people have open. A
 * message that is not empty is for the pages, to which every web server passes it on; an empty one
 * says that there is something new to look for. Thread-safe.
 */
public final class NotebookNews {
  private static final Logger LOG = LoggerFactory.getLogger(NotebookNews.class);
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  private final Topics topics;
  private final String sender = UUID.randomUUID().toString();

  public NotebookNews(Topics topics) {
    this.topics = topics;
  }

  /**
   * Tells everybody but the listeners of this object.
   *
   * @throws WeirException UNAVAILABLE
   */
  public void tell(String tenant, String notebook, String message) {
    topics.publish(topic(tenant, notebook), sender + "\n" + message);
  }

  /** Tells how far a cell is. Pages that miss it find out by themselves, later. */
  public void tell(String tenant, String notebook, CellProgress run) {
    ObjectNode message = JSON.createObjectNode().put("type", "run");
    message.set("run", JSON.valueToTree(run));
    try {
      tell(tenant, notebook, message.toString());
    } catch (WeirException e) {
      LOG.atDebug().addKeyValue("notebook", notebook).setCause(e).log("pages not told");
    }
  }

  /** Hears what others tell of a notebook. The listener must not block. */
  public Topics.Subscription listen(String tenant, String notebook, Consumer<String> listener) {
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
