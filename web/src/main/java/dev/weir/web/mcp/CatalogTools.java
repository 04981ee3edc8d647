package dev.weir.web.mcp;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.query.TableName;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.api.catalog.RelationType;
import dev.weir.web.api.catalog.TableColumn;
import dev.weir.web.api.catalog.TableResponse;
import dev.weir.web.api.content.UsedBy;
import dev.weir.web.api.model.ModelResponse;
import dev.weir.web.api.model.SourceField;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.api.model.SourceMeasure;
import dev.weir.web.api.search.HitKind;
import dev.weir.web.api.search.SearchHit;
import dev.weir.web.api.search.TextPart;
import dev.weir.web.catalog.TableService;
import dev.weir.web.lineage.LineageService;
import dev.weir.web.model.ModelService;
import dev.weir.web.search.SearchService;
import dev.weir.web.search.SearchWords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tools that find and describe tables and models. Their results omit the storage details and
 * empty fields of the REST API, which would only fill an assistant's context. Thread-safe.
 */
final class CatalogTools {
  /** Shorter words, such as "by", are part of too many names. */
  private static final int WORD_LENGTH_MIN = 3;

  private final SearchService search;
  private final TableService tables;
  private final ModelService models;
  private final LineageService lineage;

  CatalogTools(
      SearchService search, TableService tables, ModelService models, LineageService lineage) {
    this.search = search;
    this.tables = tables;
    this.models = models;
    this.lineage = lineage;
  }

  record Hits(List<Hit> hits, boolean truncated) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Hit(HitKind kind, String name, String part, String title, String detail, String excerpt) {
    static Hit of(SearchHit hit) {
      String excerpt = hit.excerpt().stream().map(TextPart::text).collect(Collectors.joining());
      return new Hit(hit.kind(), hit.slug(), hit.part(), hit.title(), hit.detail(), excerpt);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Table(
      String name,
      RelationType kind,
      @Nullable String description,
      @Nullable String owner,
      List<String> tags,
      @Nullable Long rows,
      List<Column> columns,
      List<String> primaryKey,
      List<String> partitioning,
      @Nullable String sql,
      List<UsedBy> usedBy) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Column(
      String name, String type, boolean nullable, @Nullable String description, List<String> tags) {
    static Column of(TableColumn column) {
      return new Column(
          column.name(), column.type(), column.nullable(), column.doc(), column.tags());
    }
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Model(
      String name,
      JsonNode definition,
      List<SourceField> fields,
      List<SourceMeasure> measures,
      List<String> problems) {}

  ToolResult search(ToolCall call) {
    int limit = call.integer("limit");
    List<SearchHit> hits = search.search(call.caller(), call.text("text"), limit + 1);
    if (hits.isEmpty()) {
      hits = searchEachWord(call, limit + 1);
    }
    return ToolResult.of(
        new Hits(hits.stream().limit(limit).map(Hit::of).toList(), hits.size() > limit));
  }

  /** Assistants send phrases such as "orders by customer", which no single object matches. */
  private List<SearchHit> searchEachWord(ToolCall call, int limit) {
    String text = call.text("text").strip();
    List<String> words = SearchWords.of(text);
    if (words.size() < 2 || text.startsWith("@")) {
      return List.of();
    }
    List<List<SearchHit>> byWord =
        words.stream()
            .filter(word -> word.length() >= WORD_LENGTH_MIN)
            .distinct()
            .map(word -> search.search(call.caller(), word, limit))
            .toList();
    Map<List<Object>, SearchHit> merged = new LinkedHashMap<>();
    for (int rank = 0; rank < limit; rank++) {
      for (List<SearchHit> hits : byWord) {
        if (rank < hits.size()) {
          SearchHit hit = hits.get(rank);
          merged.putIfAbsent(List.of(hit.kind(), hit.slug(), hit.part(), hit.title()), hit);
        }
      }
    }
    return List.copyOf(merged.values());
  }

  ToolResult describeTable(ToolCall call) {
    TableName name = tableName(call);
    TableResponse table = tables.read(call.caller(), name.namespace(), name.name());
    return ToolResult.of(
        new Table(
            table.namespace() + "." + table.name(),
            table.kind(),
            table.doc(),
            table.owner(),
            table.tags(),
            table.kind() == RelationType.VIEW ? null : table.rows(),
            table.columns().stream().map(Column::of).toList(),
            table.primaryKey(),
            table.partitioning(),
            table.sql(),
            table.usedBy()));
  }

  ToolResult describeModel(ToolCall call) {
    ModelResponse model = models.read(call.caller(), call.text("model"), /* readData= */ false);
    // Listing the fields of a model that no longer matches its tables would fail.
    SourceFields fields =
        model.problems().isEmpty()
            ? models.listFields(call.caller(), model.slug())
            : new SourceFields(List.of(), List.of(), null);
    return ToolResult.of(
        new Model(
            model.slug(),
            model.resource().path("spec"),
            fields.fields(),
            fields.measures(),
            model.problems()));
  }

  ToolResult loadLineage(ToolCall call) {
    TableName name = tableName(call);
    return ToolResult.of(
        lineage.read(call.caller(), name.namespace(), name.name(), call.integer("depth")));
  }

  /** Accepts the catalog's name as in SQL, unless a namespace starts with it. */
  private TableName tableName(ToolCall call) {
    TableName written = TableName.of(call.text("table"), "default");
    String namespace = written.namespace().replaceFirst("(?i)^weir\\.", "");
    return namespace.equals(written.namespace()) || exists(call, written)
        ? written
        : new TableName(namespace, written.name());
  }

  private boolean exists(ToolCall call, TableName name) {
    try {
      var unused = tables.read(call.caller(), name.namespace(), name.name());
      return true;
    } catch (WeirException e) {
      if (e.code() != ErrorCode.TABLE_NOT_FOUND && e.code() != ErrorCode.NAMESPACE_NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }
}
