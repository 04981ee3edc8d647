package dev.weir.crds.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.query.StructuredQuery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates a structured query that is not part of a resource against the schema of a chart's. */
public final class QuerySchema {
  private QuerySchema() {}

  /** Returns the schema, which callers must not modify. */
  public static JsonNode load() {
    return Schemas.of(Kind.DASHBOARD)
        .at("/properties/spec/properties/charts/items/properties/structuredQuery");
  }

  /**
   * Checks a query.
   *
   * @throws WeirException BAD_REQUEST listing every problem
   */
  public static void require(@Nullable StructuredQuery query) {
    List<Problem> problems =
        query == null || (query.table() == null) == (query.model() == null)
            ? List.of(Problem.of("query", "exactly one of table and model must be given", null))
            : SchemaChecker.checkAt("query", JsonMappers.LENIENT.valueToTree(query), load());
    if (!problems.isEmpty()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          Problems.text(problems),
          "See GET /api/v1/openapi for the schema of a structured query.");
    }
  }
}
