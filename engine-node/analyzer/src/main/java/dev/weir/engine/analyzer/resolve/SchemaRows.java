package dev.weir.engine.analyzer.resolve;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Namespace;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.metadata.RelationShape;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.iceberg.util.Tasks;
import org.apache.iceberg.util.ThreadPools;

/**
 * Builds the data behind {@link SchemaViews}: the namespaces, tables, views and columns visible to
 * one caller, as JSON for DuckDB. The output depends only on definitions, not on table contents.
 */
public final class SchemaRows {
  private static final JsonFactory JSON = new JsonFactory();

  private SchemaRows() {}

  /**
   * Builds the JSON.
   *
   * @param listed all objects visible to the caller
   */
  static String of(ListRelationsResponse listed, IcebergMetadataCache metadata) {
    Map<RelationName, RelationShape> relations = shapes(listed, metadata);
    Set<String> namespaces = new TreeSet<>();
    for (Namespace namespace : listed.getNamespacesList()) {
      namespaces.add(String.join(".", namespace.getLevelsList()));
    }
    relations.keySet().forEach(relation -> namespaces.add(relation.namespace()));
    return write(namespaces, relations);
  }

  /** Loads the columns and definitions of the listed relations, sorted by name. */
  public static Map<RelationName, RelationShape> shapes(
      ListRelationsResponse listed, IcebergMetadataCache metadata) {
    Map<RelationName, RelationShape> relations =
        new ConcurrentSkipListMap<>(Comparator.comparing(RelationName::toString));
    Tasks.foreach(listed.getRelationsList())
        .executeWith(ThreadPools.getWorkerPool())
        .stopOnFailure()
        .run(
            relation ->
                relations.put(RelationName.of(relation.getName()), shape(relation, metadata)));
    return relations;
  }

  /**
   * Returns the columns and definition of a table or view. A table with corrupt metadata is
   * returned without columns, so that it is still listed.
   */
  private static RelationShape shape(Relation relation, IcebergMetadataCache metadata) {
    boolean view = relation.getKind() == RelationKind.VIEW;
    try {
      return metadata.shape(relation.getMetadataLocation(), view);
    } catch (WeirException e) {
      if (e.code() != ErrorCode.CORRUPT_DATA_FILE) {
        throw e;
      }
      return new RelationShape(List.of(), null, view ? "" : null);
    }
  }

  private static String write(
      Iterable<String> namespaces, Map<RelationName, RelationShape> relations) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      json.writeArrayFieldStart("namespaces");
      for (String namespace : namespaces) {
        json.writeString(namespace);
      }
      json.writeEndArray();
      json.writeArrayFieldStart("relations");
      for (Map.Entry<RelationName, RelationShape> relation : relations.entrySet()) {
        json.writeStartObject();
        json.writeStringField("namespace", relation.getKey().namespace());
        json.writeStringField("name", relation.getKey().name());
        relation.getValue().write(json);
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }
}
