package dev.weir.database.activity;

import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.query.StatusJson;

/** Converts the JSON columns of the history, ignoring fields that a newer version has stored. */
final class HistoryJson {
  private HistoryJson() {}

  static String write(Object value) {
    return InternalJson.write(StatusJson.MAPPER, value);
  }

  static <T> T read(String json, Class<T> type) {
    return InternalJson.read(StatusJson.MAPPER, json, type);
  }
}
