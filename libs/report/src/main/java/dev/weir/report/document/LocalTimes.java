package dev.weir.report.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.report.rows.ChartRows;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/** Converts TIMESTAMPTZ columns to local time for the chart script, which supports only UTC. */
final class LocalTimes {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final String ZONED = "TIMESTAMP WITH TIME ZONE";

  private LocalTimes() {}

  static ChartRows convert(ChartRows chart, ZoneId zone) {
    if (zone.equals(ZoneOffset.UTC)
        || chart.columns().stream().noneMatch(column -> column.type().equals(ZONED))) {
      return chart;
    }
    JsonNode rows = InternalJson.readTree(JSON, chart.rows());
    List<ResultColumn> columns = new ArrayList<>(chart.columns());
    for (int i = 0; i < columns.size(); i++) {
      ResultColumn column = columns.get(i);
      if (!column.type().equals(ZONED)) {
        continue;
      }
      columns.set(i, new ResultColumn(column.name(), "TIMESTAMP", column.nullable()));
      for (JsonNode row : rows) {
        // Leave NULL and infinity unchanged.
        if (row.get(i).asText().endsWith("Z")) {
          Instant instant = Instant.parse(row.get(i).asText());
          ((ArrayNode) row)
              .set(i, DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(instant.atZone(zone)));
        }
      }
    }
    return new ChartRows(
        columns, rows.toString(), chart.truncated(), chart.totalRows(), chart.error(), null);
  }
}
