package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** A destination of a report: email addresses, a webhook or the object store. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "(has(self.mail) ? 1 : 0) + (has(self.webhook) ? 1 : 0) + (has(self.bucket) ? 1 : 0) == 1",
    message = "exactly one of mail, webhook and bucket must be given")
public record Recipient(
    @JsonPropertyDescription("Sends the report by email.") @Nullable MailRecipient mail,
    @JsonPropertyDescription("Posts the report to a webhook.") @Nullable WebhookRecipient webhook,
    @JsonPropertyDescription("Writes the report to the warehouse's object store.")
        @Nullable BucketRecipient bucket) {}
