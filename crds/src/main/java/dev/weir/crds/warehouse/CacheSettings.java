package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Settings of the cache of query results, thumbnails, exports and report images. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!has(self.redis) || self.backend == 'Redis'",
    message = "redis requires backend: Redis")
@ValidationRule(
    value = "!has(self.bytesMax) || self.backend != 'None'",
    message = "bytesMax has no effect with backend: None; remove it")
public record CacheSettings(
    @Default("ObjectStore")
        @JsonPropertyDescription(
            "Where entries are stored. `Memory` is private to each pod, and `None` disables the cache.")
        Backend backend,
    @Min(1048576)
        @Max(1000000000000d)
        @JsonPropertyDescription(
            "Total size of the entries in bytes. Defaults to 2,000 MiB in the object store, 64 MiB in Redis and 32 MiB in memory.")
        @Nullable Long bytesMax,
    @JsonPropertyDescription("A Redis for the cache alone. Defaults to `spec.redis`.")
        @Nullable ExternalService redis) {

  public CacheSettings {
    backend = SpecDefaults.orElse(backend, Backend.OBJECT_STORE);
  }

  /** The store of the cache's entries. */
  public enum Backend {
    @JsonProperty("ObjectStore")
    OBJECT_STORE,
    @JsonProperty("Redis")
    REDIS,
    @JsonProperty("Memory")
    MEMORY,
    @JsonProperty("None")
    NONE
  }
}
