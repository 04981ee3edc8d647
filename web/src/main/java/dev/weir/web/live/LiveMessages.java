package dev.weir.web.live;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.WeirVersion;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;

/**
 * Parses and builds the text messages of the WebSocket protocol. Each is a JSON object with a
 * {@code type} field. Pure functions.
 */
public final class LiveMessages {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final String USAGE_HINT =
      "Send {\"type\": \"ping\", \"id\": 1}, or send {\"type\": \"join\", \"notebook\":"
          + " \"NAME\"} followed by notebook edits as binary messages.";

  private LiveMessages() {}

  /** Builds the server's first message. */
  public static String hello(Caller caller) {
    return of("hello")
        .put("version", WeirVersion.CURRENT)
        .put("user", caller.principal())
        .toString();
  }

  /** A message from a client. */
  public sealed interface Request {}

  /**
   * A keep-alive request.
   *
   * @param id a string or number that is echoed in the response
   */
  public record Ping(JsonNode id) implements Request {
    /** Builds the response to this ping. */
    public String pong() {
      ObjectNode pong = of("pong");
      pong.set("id", id);
      return pong.toString();
    }
  }

  /** Joins a notebook for collaborative editing. */
  public record Join(String notebook) implements Request {}

  /**
   * A message that tells other participants where this user is in the joined notebook.
   *
   * @param state opaque data relayed to other clients
   */
  public record Presence(String state) implements Request {}

  /**
   * Parses a client message.
   *
   * @throws WeirException BAD_REQUEST if it is malformed
   */
  public static Request parse(String message) {
    JsonNode json = read(message);
    if (!json.isObject()) {
      throw badRequest("The message is not a JSON object.");
    }
    return switch (json.path("type").asText()) {
      case "ping" -> {
        JsonNode id = field(json, "id");
        if (!id.isTextual() && !id.isNumber()) {
          throw badRequest("The ping's 'id' must be a string or a number.");
        }
        yield new Ping(id);
      }
      case "join" -> new Join(text(json, "notebook"));
      case "presence" -> new Presence(text(json, "state"));
      default -> throw badRequest("The message's 'type' is missing or unknown.");
    };
  }

  private static String text(JsonNode json, String name) {
    JsonNode value = field(json, name);
    if (!value.isTextual()) {
      throw badRequest("The message's '" + name + "' must be a string.");
    }
    return value.asText();
  }

  private static JsonNode field(JsonNode json, String name) {
    if (json.size() > 2) {
      throw badRequest("The message has fields other than 'type' and '" + name + "'.");
    }
    return json.path(name);
  }

  /** Creates the error for a string that exceeds its length limit. */
  public static WeirException tooLong(int lengthMax) {
    return badRequest("The message contains a string longer than " + lengthMax + " characters.");
  }

  /** Creates the error for a notebook message sent before joining a notebook. */
  public static WeirException notJoined() {
    return badRequest("The message requires a notebook, but this connection has not joined one.");
  }

  /** Builds an error message. */
  public static String error(WeirException failure) {
    ObjectNode message = of("error");
    message
        .putObject("error")
        .put("code", failure.code().name())
        .put("message", failure.getMessage())
        .put("hint", failure.hint());
    return message.toString();
  }

  private static JsonNode read(String message) {
    try {
      return JSON.readTree(message);
    } catch (JsonProcessingException e) {
      throw badRequest("The message is not valid JSON.");
    }
  }

  private static ObjectNode of(String type) {
    return JSON.createObjectNode().put("type", type);
  }

  private static WeirException badRequest(String message) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, USAGE_HINT);
  }
}
