package dev.weir.server.resources;

/**
 * The identity of a resource.
 *
 * @param kind the kind as written in YAML, such as {@code Dashboard}
 * @param namespace the namespace; {@code default} if the YAML specifies none
 * @param name the name, unique within the kind and namespace
 */
public record ResourceKey(String kind, String namespace, String name)
    implements Comparable<ResourceKey> {

  /** Orders by kind, then namespace, then name. */
  @Override
  public int compareTo(ResourceKey other) {
    int byKind = kind.compareTo(other.kind);
    int byNamespace = byKind != 0 ? byKind : namespace.compareTo(other.namespace);
    return byNamespace != 0 ? byNamespace : name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return kind + " " + (namespace.equals("default") ? "" : namespace + "/") + name;
  }
}
