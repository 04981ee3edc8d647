package dev.weir.crds.warehouse.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A one-time request to replace the credentials that the operator generated. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Rotation(
    @Required
        @Size(min = 1, max = 63)
        @Pattern("^[A-Za-z0-9][-A-Za-z0-9_.:]*$")
        @JsonPropertyDescription(
            "Identifies the request, for example by its date. Each change starts one rotation.")
        String id,
    @Size(max = 5)
        @JsonPropertyDescription(
            "Credentials to replace. Defaults to all generated credentials except `Storage`, whose rotation restarts the managed object store.")
        List<Credential> credentials) {

  public Rotation {
    credentials = SpecDefaults.copyOf(credentials);
  }

  /** A credential that the operator generates. */
  public enum Credential {
    @JsonProperty("InternalToken")
    INTERNAL_TOKEN,
    @JsonProperty("AdminToken")
    ADMIN_TOKEN,
    @JsonProperty("Database")
    DATABASE,
    @JsonProperty("Redis")
    REDIS,
    @JsonProperty("Storage")
    STORAGE
  }

  /** Returns whether the request covers a credential. */
  public boolean includes(Credential credential) {
    return credentials.isEmpty()
        ? credential != Credential.STORAGE
        : credentials.contains(credential);
  }
}
