package dev.weir.database.jdbc;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/** Converts {@link OutputAccess} to and from a JSON column of the metadata DB. */
public final class AccessJson {
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private AccessJson() {}

  public static @Nullable String write(@Nullable OutputAccess access) {
    return access == null ? null : JSON.valueToTree(access).toString();
  }

  public static @Nullable OutputAccess read(@Nullable String json) {
    return json == null ? null : InternalJson.read(JSON, json, OutputAccess.class);
  }
}
