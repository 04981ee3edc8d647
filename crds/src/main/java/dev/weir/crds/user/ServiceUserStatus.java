package dev.weir.crds.user;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a ServiceUser. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ServiceUserStatus(
    @JsonPropertyDescription("Current conditions. `Ready` summarizes the others.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Name of the user in the warehouse.") @Nullable String user,
    @JsonPropertyDescription("Name of the Secret that holds the token.")
        @Nullable String secretName,
    @JsonPropertyDescription("The token in the Secret.") @Nullable Token token,
    @JsonPropertyDescription("Message of the most recent error.") @Nullable String lastError)
    implements WeirStatus {

  /** The metadata of the current token. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Token(
      @JsonPropertyDescription("ID of the token, as in the audit log. It is not secret.") String id,
      @JsonPropertyDescription("When the token was issued.") String issueTime,
      @JsonPropertyDescription("When the token will be replaced; absent without a schedule.")
          @Nullable String nextRotationTime,
      @JsonPropertyDescription("When the previous tokens will be revoked; absent if none is valid.")
          @Nullable String overlapEndTime) {}

  public ServiceUserStatus {
    conditions = SpecDefaults.copyOf(conditions);
  }
}
