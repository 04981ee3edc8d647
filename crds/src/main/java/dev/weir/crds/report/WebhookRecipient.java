package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.crds.Copies;
import dev.weir.crds.reference.SecretKeyRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A service that is called. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.url) != has(self.urlSecretRef)",
    message = "exactly one of url and urlSecretRef must be given")
public record WebhookRecipient(
    @Default("Json") @JsonPropertyDescription("What the service understands.") WebhookType type,
    @Pattern("^https?://.+")
        @Size(min = 1, max = 2000)
        @JsonPropertyDescription("Where the JSON is posted.")
        @Nullable String url,
    @JsonPropertyDescription("Secret that holds the URL, where the URL itself is one.")
        @Nullable SecretKeyRef urlSecretRef) {

  public WebhookRecipient {
    type = Copies.orElse(type, WebhookType.JSON);
  }

  /**
   * Secrets belong to the installation, so only an administrator's report may name one.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public void requireUsableBy(Caller author) {
    if (urlSecretRef != null && !author.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only a report that an administrator changed last may use urlSecretRef, and this one runs as "
              + author.principal()
              + ".",
          "Give the webhook's URL in the field url, or ask an administrator to review and change the report.");
    }
  }
}
