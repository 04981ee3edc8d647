package dev.weir.database.activity;

import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;

/** Converts the JSON columns of the history, ignoring fields that a newer version has stored. */
final class HistoryJson {
  private HistoryJson() {}

  static String write(Object value) {
    return InternalJson.write(JsonMappers.LENIENT, value);
  }

  static <T> T read(String json, Class<T> type) {
    return InternalJson.read(JsonMappers.LENIENT, json, type);
  }
}
