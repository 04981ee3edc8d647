package dev.weir.engine.analyzer.resolve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import dev.weir.engine.analyzer.parse.TableReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.view.SQLViewRepresentation;
import org.apache.iceberg.view.ViewMetadata;
import org.apache.iceberg.view.ViewVersion;
import org.jspecify.annotations.Nullable;

/**
 * What a view says.
 *
 * @param metadataLocation immutable, so it stands for all the rest
 * @param statement its query
 * @param defaultNamespace where its query looks up unqualified names
 * @param columns names of its columns; empty: those of its query
 * @param ordered columns that its query takes in their order, as they were when the view was made,
 *     by the full name of their table or view: in lower case, unless two differ only in case
 * @param loneStar the relation when it is {@code SELECT *} from one: then it also shows the columns
 *     that came later; null for every other view
 */
public record ViewDefinition(
    String metadataLocation,
    ParsedStatement statement,
    String defaultNamespace,
    List<String> columns,
    Map<String, List<String>> ordered,
    @Nullable TableReference loneStar) {
  /** The property of a view that keeps {@link #ordered}, as JSON. */
  public static final String ORDERED = "weir.ordered-columns";

  private static final List<String> DIALECTS = List.of("weir", "duckdb");
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  /** What makes other columns of a {@code *}. */
  private static final List<String> STAR_CHANGES =
      List.of("exclude_list", "qualified_exclude_list", "replace_list", "rename_list");

  static ViewDefinition of(
      RelationName name, String location, ViewMetadata metadata, StatementParser parser) {
    ViewVersion version = metadata.currentVersion();
    SQLViewRepresentation sql =
        representation(version)
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.STATEMENT_NOT_SUPPORTED,
                        "view " + name + " has no SQL that can be read",
                        "Create it again with CREATE OR REPLACE VIEW."));
    String namespace = String.join(".", version.defaultNamespace().levels());
    List<String> columns = metadata.schema().columns().stream().map(NestedField::name).toList();
    String defaultNamespace = namespace.isEmpty() ? name.namespace() : namespace;
    try {
      ParsedStatement statement = parser.parse(sql.sql());
      if (statement.hasUnknownPivots()) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "PIVOT has no list of values, so its columns would change with the rows",
            "Create the view again with ON column IN (…).");
      }
      TableReference loneStar = DIALECTS.contains(sql.dialect()) ? loneStar(statement) : null;
      String recorded = metadata.properties().get(ORDERED);
      Map<String, List<String>> ordered = Map.of();
      if (recorded != null) {
        ordered = JSON.readValue(recorded, new TypeReference<>() {});
      } else if (loneStar != null) {
        // Views of the first release have no such property, but here the columns are their own.
        RelationName read = RelationName.of(loneStar.path(), defaultNamespace);
        ordered = Map.of(keyOf(read), columns);
      }
      return new ViewDefinition(location, statement, defaultNamespace, columns, ordered, loneStar);
    } catch (JsonProcessingException e) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the property " + ORDERED + " of view " + name + " cannot be read",
          "Create the view again with CREATE OR REPLACE VIEW.",
          e);
    } catch (WeirException e) {
      throw new WeirException(e.code(), "in view " + name + ": " + e.getMessage(), e.hint(), e);
    }
  }

  /** The columns that the query takes in their order from that relation; null: it does not. */
  @Nullable List<String> orderedOf(RelationName relation) {
    return ordered.getOrDefault(relation.toString(), ordered.get(keyOf(relation)));
  }

  /** How {@link #ordered} calls a relation. */
  public static String keyOf(RelationName relation) {
    return relation.folded().toString();
  }

  /** What the property {@link #ORDERED} of a new view has to be. */
  public static String recorded(Map<String, List<String>> ordered) {
    try {
      return JSON.writeValueAsString(ordered);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  private static @Nullable TableReference loneStar(ParsedStatement statement) {
    JsonNode items = statement.root().path("select_list");
    JsonNode star = items.path(0);
    JsonNode from = statement.root().path("from_table");
    boolean lone =
        items.size() == 1
            && SyntaxTree.text(star, "type").equals("STAR")
            && !star.path("columns").asBoolean()
            && STAR_CHANGES.stream().allMatch(change -> star.path(change).isEmpty())
            && from.path("column_name_alias").isEmpty();
    return lone ? statement.tables().get(from) : null;
  }

  private static Optional<SQLViewRepresentation> representation(ViewVersion version) {
    List<SQLViewRepresentation> all =
        version.representations().stream()
            .filter(SQLViewRepresentation.class::isInstance)
            .map(SQLViewRepresentation.class::cast)
            .toList();
    return DIALECTS.stream()
        .flatMap(dialect -> all.stream().filter(r -> r.dialect().equalsIgnoreCase(dialect)))
        .findFirst()
        .or(() -> all.stream().findFirst());
  }
}
