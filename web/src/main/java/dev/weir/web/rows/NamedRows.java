package dev.weir.web.rows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.ResultColumn;
import java.util.ArrayList;
import java.util.List;

/** Reads the small result of a statement that the web component runs for its own use. */
public final class NamedRows {
  private NamedRows() {}

  /** Returns the first rows of a successful statement, each as an object by column name. */
  public static List<JsonNode> read(QueryHandle query, int rowsMax) {
    List<ResultColumn> columns = query.status().columns();
    List<JsonNode> rows = new ArrayList<>();
    for (JsonNode cells : query.readJsonRows(JsonMappers.STRICT, rowsMax)) {
      ObjectNode row = JsonMappers.STRICT.createObjectNode();
      for (int i = 0; i < columns.size(); i++) {
        row.set(columns.get(i).name(), cells.get(i));
      }
      rows.add(row);
    }
    return rows;
  }
}
