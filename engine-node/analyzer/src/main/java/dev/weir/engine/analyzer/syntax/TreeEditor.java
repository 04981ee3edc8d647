package dev.weir.engine.analyzer.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Builds a changed copy of a syntax tree for {@link SqlPrinter#print(Query, TreeEditor)}. Call
 * {@link #set} for every node, children first. Not thread-safe.
 */
public final class TreeEditor {
  private final Map<JsonNode, JsonNode> copies = new IdentityHashMap<>();

  /** Returns the replacement of a node that was set. */
  public Fragment get(Node node) {
    return new Fragment(copies.get(node.origin().json));
  }

  /** Returns a node with the current replacements of its children. */
  public Fragment rebuild(Node node) {
    return new Fragment(SqlPrinter.copyFields(node.origin().json, copies));
  }

  /** Leaves a node and its descendants unchanged. */
  public void retain(Node node) {
    copies.put(node.origin().json, node.origin().json);
  }

  /** Replaces a node together with its alias. */
  public void setUnaliased(Node node, Fragment replacement) {
    copies.put(node.origin().json, replacement.json);
  }

  /** Replaces a node. A replacement without an alias takes the alias of the node. */
  public void set(Node node, Fragment replacement) {
    boolean inherits = !node.alias().isEmpty() && replacement.json.path("alias").asText().isEmpty();
    copies.put(
        node.origin().json, (inherits ? replacement.withAlias(node.alias()) : replacement).json);
  }
}
