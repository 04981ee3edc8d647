package dev.weir.engine.analyzer.metadata;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;

/** Computes the digest of an Iceberg schema, once for each schema object. Thread-safe. */
public final class SchemaDigests {
  private static final LoadingCache<Schema, String> DIGESTS =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build(SchemaDigests::digest);

  private SchemaDigests() {}

  public static String of(Schema schema) {
    return DIGESTS.get(schema);
  }

  private static String digest(Schema schema) {
    return UUID.nameUUIDFromBytes(SchemaParser.toJson(schema).getBytes(StandardCharsets.UTF_8))
        .toString();
  }
}
