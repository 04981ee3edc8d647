package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.SecretKeyRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A webhook that a report is posted to. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.url) != has(self.urlSecretRef)",
    message = "exactly one of url and urlSecretRef must be given")
public record WebhookRecipient(
    @Default("Json")
        @JsonPropertyDescription(
            "Payload format: generic JSON that includes the file (Json), a Slack-compatible "
                + "message (Slack) or a Microsoft Teams adaptive card (Teams).")
        WebhookType type,
    @Pattern("^https?://.+")
        @Size(min = 1, max = 2000)
        @JsonPropertyDescription(
            "URL that the report is posted to. Mutually exclusive with `urlSecretRef`.")
        @Nullable String url,
    @JsonPropertyDescription(
            "Secret key that holds the URL, for URLs that are confidential. Only the reports of teams, and those last "
                + "changed by an administrator, may use it.")
        @Nullable SecretKeyRef urlSecretRef) {

  public WebhookRecipient {
    type = SpecDefaults.orElse(type, WebhookType.JSON);
  }

  /**
   * Checks that the author may use this webhook. Only the report of an administrator, or of the
   * team of its namespace, may reference a Secret.
   *
   * @param namespace the report's namespace
   * @throws WeirException PERMISSION_DENIED
   */
  public void requireUsableBy(Caller author, String namespace) {
    if (urlSecretRef != null && !author.admin() && !author.id().equals(Teams.id(namespace))) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "urlSecretRef is allowed only in reports that were last changed by an "
              + "administrator, and this report runs as "
              + author.principal()
              + ".",
          "Set the webhook's URL in the field url, or ask an administrator to review "
              + "and change the report.");
    }
  }
}
