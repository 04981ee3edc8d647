package dev.weir.web.collaboration;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import org.jspecify.annotations.Nullable;

/**
 * Builds the JSON messages that the server sends to a notebook's participants. Edits are sent
 * separately as binary messages. Pure functions.
 */
final class CollaborationMessages {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  /** Acknowledges that the participant's last edit is stored in the metadata DB. */
  static final String SAVED = of("saved").toString();

  private CollaborationMessages() {}

  /**
   * Builds the message that confirms that a participant has joined a notebook. {@code parts} is the
   * number of binary messages that follow with the Yjs document; it is zero if no document exists
   * yet.
   */
  static String joined(String document, boolean editable, int parts) {
    return of("joined")
        .put("document", document)
        .put("editable", editable)
        .put("parts", parts)
        .toString();
  }

  /**
   * Builds a participant's presence message.
   *
   * @param state opaque state sent by the client
   */
  static String presence(Caller caller, String state) {
    Caller actor = caller.actor();
    String name = actor.displayName().isBlank() ? actor.principal() : actor.displayName();
    return of("presence").put("name", name).put("state", state).toString();
  }

  /**
   * Builds the message that reports whether the notebook was saved.
   *
   * @param failure the error, or null on success
   */
  static String stored(@Nullable WeirException failure) {
    ObjectNode message = of("stored");
    if (failure != null) {
      message.set("error", JSON.valueToTree(ErrorBody.of(failure, null)).path("error"));
    }
    return message.toString();
  }

  private static ObjectNode of(String type) {
    return JSON.createObjectNode().put("type", type);
  }
}
