package dev.weir.web.collaboration;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Caller;
import org.jspecify.annotations.Nullable;

/** What the server says to those who have a notebook open, beside its edits. Pure. */
final class TogetherMessages {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  /** The last edit is in the metadata DB. */
  static final String SAVED = of("saved").toString();

  private TogetherMessages() {}

  /** The document follows in so many binary messages; none: nobody has written here yet. */
  static String joined(String document, boolean editable, int parts) {
    return of("joined")
        .put("document", document)
        .put("editable", editable)
        .put("parts", parts)
        .toString();
  }

  /**
   * Where somebody is.
   *
   * @param state as the client says it
   */
  static String presence(Caller caller, String state) {
    String name = caller.displayName().isBlank() ? caller.principal() : caller.displayName();
    return of("presence").put("name", name).put("state", state).toString();
  }

  /**
   * The notebook itself has been stored.
   *
   * @param failure why it could not be; null: it was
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
