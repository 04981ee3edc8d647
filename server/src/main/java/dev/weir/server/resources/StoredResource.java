package dev.weir.server.resources;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * A resource as stored in standalone mode, including the metadata that an API server would add.
 * Treated as immutable.
 *
 * @param document apiVersion, kind, metadata (name, namespace, uid, generation), spec and status
 * @param source the file that the resource was applied from, against which relative paths are
 *     resolved; null if none
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record StoredResource(JsonNode document, @Nullable String source) {

  public ResourceKey key() {
    return new ResourceKey(
        document.path("kind").asText(),
        document.path("metadata").path("namespace").asText("default"),
        document.path("metadata").path("name").asText());
  }

  /** Returns the generation, which is incremented on each spec change. */
  public long generation() {
    return document.path("metadata").path("generation").asLong();
  }

  /** Returns the {@code Ready} condition, or a missing node before the first reconciliation. */
  public JsonNode ready() {
    for (JsonNode condition : document.path("status").path("conditions")) {
      if (condition.path("type").asText().equals("Ready")) {
        return condition;
      }
    }
    return MissingNode.getInstance();
  }

  /**
   * Returns {@code Ready} or {@code Failed}, or {@code Pending} until reconciliation of the current
   * generation has finished.
   */
  public Phase phase() {
    JsonNode ready = ready();
    if (ready.isMissingNode()
        || ready.path("observedGeneration").asLong() < generation()
        || ready.path("status").asText().equals("Unknown")) {
      return Phase.Pending;
    }
    return ready.path("status").asText().equals("True") ? Phase.Ready : Phase.Failed;
  }

  /** Returns a copy with a different status. */
  public StoredResource withStatus(JsonNode status) {
    ObjectNode copy = document.deepCopy();
    copy.set("status", status);
    return new StoredResource(copy, source);
  }

  /** The summary state shown to users. */
  public enum Phase {
    Pending,
    Ready,
    Failed
  }
}
