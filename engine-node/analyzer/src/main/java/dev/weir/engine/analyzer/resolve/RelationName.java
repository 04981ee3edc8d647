package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.TableName;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The qualified name of a table or view.
 *
 * @param namespace namespace levels joined by dots
 * @param name the relation's name within the namespace
 */
public record RelationName(String namespace, String name) {
  /** Name of the only catalog, which may be the first part of a qualified name. */
  public static final String CATALOG = "weir";

  /**
   * Builds a name from its parts.
   *
   * @param path the parts as written in a statement, outermost first, with or without the catalog
   * @param defaultNamespace the namespace of a single-part path
   */
  public static RelationName of(List<String> path, String defaultNamespace) {
    int size = path.size();
    if (size == 1) {
      String name = path.getFirst();
      return new RelationName(SchemaViews.namespaceOf(name, defaultNamespace), name);
    }
    int first = size > 2 && path.getFirst().equalsIgnoreCase(CATALOG) ? 1 : 0;
    return new RelationName(String.join(".", path.subList(first, size - 1)), path.getLast());
  }

  /**
   * Parses {@code namespace.table}, or {@code table} in the default namespace, as written in
   * settings.
   */
  public static RelationName parse(String text, String defaultNamespace) {
    int dot = text.lastIndexOf('.');
    if (dot == 0 || dot == text.length() - 1) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + text + "' is not a valid table name",
          "Use the form namespace.table.");
    }
    return dot < 0
        ? new RelationName(defaultNamespace, text)
        : new RelationName(text.substring(0, dot), text.substring(dot + 1));
  }

  /** Converts a protobuf table name. */
  public static RelationName of(TableName name) {
    return new RelationName(String.join(".", name.getNamespaceList()), name.getName());
  }

  /** Returns the name as a protobuf message. */
  public TableName toProto() {
    return TableName.newBuilder()
        .addAllNamespace(Arrays.asList(namespace.split("\\.", -1)))
        .setName(name)
        .build();
  }

  /** Returns whether the name is in the namespace of temporary tables. */
  public boolean isTemporary() {
    return namespace.equalsIgnoreCase(Scopes.TEMPORARY);
  }

  /** Returns the lowercase name, which is equal for names that DuckDB treats as the same. */
  public RelationName folded() {
    return new RelationName(namespace.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
  }

  @Override
  public String toString() {
    return namespace + "." + name;
  }
}
