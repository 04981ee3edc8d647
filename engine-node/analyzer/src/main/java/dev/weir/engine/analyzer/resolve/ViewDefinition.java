package dev.weir.engine.analyzer.resolve;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.parse.MacroSignature;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.TranslatedSql;
import dev.weir.types.ColumnTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.view.SQLViewRepresentation;
import org.apache.iceberg.view.ViewMetadata;
import org.apache.iceberg.view.ViewVersion;
import org.jspecify.annotations.Nullable;

/**
 * The parsed definition of a view.
 *
 * @param metadataLocation location of the immutable metadata file, which therefore identifies this
 *     definition
 * @param statement the view's query
 * @param defaultNamespace the namespace of unqualified names in the query
 * @param columns the view's column names; empty to use the query's
 * @param ordered the columns that the query uses by position, as of the view's creation, keyed by
 *     the qualified name of their table or view (lowercase, unless two names differ only in case)
 * @param loneStar the source relation if the query is a plain {@code SELECT *} from one relation,
 *     in which case the view also shows columns added later; otherwise null
 * @param foreignDialect the query's dialect if another engine wrote it; otherwise null
 * @param translated whether the query has the meaning of PostgreSQL's dialect
 * @param macro null unless the view stores a macro
 * @param types the logical types of the columns at creation, by position from 1
 */
public record ViewDefinition(
    String metadataLocation,
    ParsedStatement statement,
    String defaultNamespace,
    List<String> columns,
    Map<String, List<String>> ordered,
    @Nullable TableReference loneStar,
    @Nullable String foreignDialect,
    boolean translated,
    @Nullable MacroSignature macro,
    ColumnTypes types) {
  /** The view property that stores {@link #ordered} as JSON. */
  public static final String ORDERED = "weir.ordered-columns";

  /** The view property that stores {@link #translated}, since a translation may change nothing. */
  public static final String TRANSLATED = "weir.translated";

  private static final List<String> DIALECTS = List.of("weir", "duckdb");
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  static ViewDefinition of(
      RelationName name, String location, ViewMetadata metadata, StatementParser parser) {
    ViewVersion version = metadata.currentVersion();
    SQLViewRepresentation sql =
        representation(version)
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.STATEMENT_NOT_SUPPORTED,
                        "view " + name + " has no SQL representation",
                        "Recreate the view with CREATE OR REPLACE VIEW."));
    String namespace = String.join(".", version.defaultNamespace().levels());
    List<String> columns = metadata.schema().columns().stream().map(NestedField::name).toList();
    String defaultNamespace = namespace.isEmpty() ? name.namespace() : namespace;
    String foreign =
        DIALECTS.stream().anyMatch(sql.dialect()::equalsIgnoreCase) ? null : sql.dialect();
    boolean translated =
        Boolean.parseBoolean(metadata.properties().get(TRANSLATED))
            || TranslatedSql.occursIn(sql.sql());
    try {
      ParsedStatement statement = parser.parse(sql.sql());
      if (statement.hasUnknownPivots()) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "PIVOT has no list of values, so the view's columns would depend on the data",
            "Recreate the view with the PIVOT values listed: ON column IN (…).");
      }
      if (MacroNames.isStored(name.name())) {
        MacroSignature macro = MacroSignature.load(metadata.properties(), statement);
        return new ViewDefinition(
            location,
            statement,
            defaultNamespace,
            List.of(),
            Map.of(),
            null,
            foreign,
            translated,
            macro,
            ColumnTypes.NONE);
      }
      TableReference loneStar = DIALECTS.contains(sql.dialect()) ? loneStar(statement) : null;
      String recorded = metadata.properties().get(ORDERED);
      Map<String, List<String>> ordered = Map.of();
      if (recorded != null) {
        ordered = JSON.readValue(recorded, new TypeReference<>() {});
      } else if (loneStar != null) {
        // Views created by the first release lack the weir.ordered-columns property. For a plain
        // SELECT *, the view's own column list provides the same information.
        RelationName read = RelationName.of(loneStar.path(), defaultNamespace);
        ordered = Map.of(keyOf(read), columns);
      }
      return new ViewDefinition(
          location,
          statement,
          defaultNamespace,
          columns,
          ordered,
          loneStar,
          foreign,
          translated,
          null,
          ColumnTypes.of(metadata.schema(), metadata.properties()));
    } catch (JsonProcessingException e) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the property "
              + ORDERED
              + " of view "
              + name
              + " is not valid JSON of the expected form",
          "Recreate the view with CREATE OR REPLACE VIEW.",
          e);
    } catch (WeirException e) {
      String dialect = foreign == null ? "" : ", which is written in the dialect " + foreign;
      throw new WeirException(
          e.code(),
          "in " + MacroNames.describe("view", name.toString()) + dialect + ": " + e.getMessage(),
          e.hint(),
          e);
    }
  }

  /**
   * Returns the columns that a relation had when the view was created, if the view's query depends
   * on their order (as with {@code *}); otherwise null.
   */
  @Nullable List<String> orderedOf(RelationName relation) {
    return ordered.getOrDefault(relation.toString(), ordered.get(keyOf(relation)));
  }

  /** Returns the key of a relation in {@link #ordered}. */
  public static String keyOf(RelationName relation) {
    return relation.folded().toString();
  }

  /** Serializes the value of the {@link #ORDERED} property for a new view. */
  public static String serializeOrdered(Map<String, List<String>> ordered) {
    return InternalJson.write(JSON, ordered);
  }

  private static @Nullable TableReference loneStar(ParsedStatement statement) {
    return statement.root() instanceof Query.Select select
            && select.items().size() == 1
            && select.items().getFirst() instanceof Expr.Star star
            && star.isPlain()
            && select.from().columnAliases().isEmpty()
        ? statement.tables().get(select.from())
        : null;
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
