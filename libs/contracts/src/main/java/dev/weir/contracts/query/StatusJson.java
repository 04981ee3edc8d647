package dev.weir.contracts.query;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;

/** The JSON of statuses and table uses in the history and between components. */
public final class StatusJson {
  /** Writes an {@link Origin} in its stored form, and ignores unknown properties. */
  public static final ObjectMapper MAPPER =
      JsonMappers.LENIENT
          .copy()
          .registerModule(new SimpleModule().addSerializer(Origin.class, new StoredOrigin()));

  private StatusJson() {}

  private static final class StoredOrigin extends JsonSerializer<Origin> {
    @Override
    public void serialize(Origin origin, JsonGenerator json, SerializerProvider unused)
        throws IOException {
      json.writeStartObject();
      json.writeStringField("kind", origin.kind().general().name());
      json.writeStringField("name", origin.name());
      json.writeStringField("part", origin.storedPart());
      json.writeEndObject();
    }
  }
}
