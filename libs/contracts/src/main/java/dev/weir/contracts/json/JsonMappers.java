package dev.weir.contracts.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * The shared JSON mappers. A mapper caches its serializers, so sharing saves memory and startup
 * time. Thread-safe as long as no caller reconfigures one: use {@code reader()}, {@code writer()}
 * or {@code copy()} for other settings.
 */
public final class JsonMappers {
  /** Jackson's defaults: an unknown property is an error. */
  public static final ObjectMapper STRICT = new JsonMapper();

  /** Ignores unknown properties, for documents that a newer release may have written. */
  public static final ObjectMapper LENIENT =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /** Like {@link #LENIENT}, and reads untyped integers, such as query parameters, as Long. */
  public static final ObjectMapper LENIENT_LONGS =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.USE_LONG_FOR_INTS)
          .build();

  /** Like {@link #STRICT}, and retains every digit of a decimal, including trailing zeros. */
  public static final ObjectMapper EXACT_DECIMALS =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private JsonMappers() {}
}
