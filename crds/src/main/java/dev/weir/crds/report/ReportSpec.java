package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.reference.WarehouseRef;
import dev.weir.crds.schedule.Schedule;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The desired state of a Report. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.schedule) || (has(self.after) && size(self.after) > 0)",
    message = "schedule or after is required, otherwise the report never runs")
@ValidationRule(
    value = "self.format != 'Csv' || has(self.content.sql) || has(self.content.chart)",
    message = "format Csv needs content.sql or content.chart")
@ValidationRule(
    value = "!has(self.condition) || !has(self.condition.chart) || !has(self.content.sql)",
    message = "condition.chart needs content.dashboardRef or content.notebookRef")
public record ReportSpec(
    @Required @JsonPropertyDescription("The Warehouse whose tables the report queries.")
        WarehouseRef warehouseRef,
    @JsonPropertyDescription(
            "The ComputeCluster that runs the queries. Defaults to the warehouse's "
                + "default cluster.")
        @Nullable ObjectRef computeClusterRef,
    @Required
        @Size(min = 1, max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Title of the report and default email subject.")
        String title,
    @Default("default")
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("SQL namespace used to resolve unqualified table names.")
        String namespace,
    @JsonPropertyDescription(
            "Schedule on which the report runs. At least one of `schedule` and `after` is "
                + "required.")
        @Nullable Schedule schedule,
    @Size(max = 50)
        @JsonPropertyDescription(
            "Tables (`namespace.table`) that trigger a run when they get a new snapshot.")
        List<String> after,
    @JsonPropertyDescription(
            "Turns the report into an alert, which is sent only if this condition holds for at "
                + "least one row. If omitted, the report is sent on every run.")
        @Nullable AlertCondition condition,
    @Required
        @JsonPropertyDescription(
            "Content of the report: a dashboard, a notebook or a query result.")
        ReportContent content,
    @Default("Pdf")
        @JsonPropertyDescription(
            "File format of the report. Csv requires `content.sql` or `content.chart`.")
        ReportFormat format,
    @Size(min = 2, max = 35)
        @JsonPropertyDescription(
            "BCP 47 language tag, such as `en-US` or `de-AT`, for dates and numbers in a PDF, PNG or "
                + "HTML file.")
        @Nullable String locale,
    @Required
        @Size(min = 1, max = 50)
        @JsonPropertyDescription(
            "Destinations of the report. Each sets exactly one of `mail`, `webhook` and `bucket`.")
        List<Recipient> recipients,
    @Size(min = 3, max = 320)
        @JsonPropertyDescription(
            "Email address to notify when a run fails. Defaults to the owner's address.")
        @Nullable String failuresTo,
    @Default("false")
        @JsonPropertyDescription("Whether to pause the report, so that it is not sent.")
        boolean suspend) {

  public ReportSpec {
    namespace = SpecDefaults.orElse(namespace, "default");
    after = SpecDefaults.copyOf(after);
    format = SpecDefaults.orElse(format, ReportFormat.PDF);
    recipients = SpecDefaults.copyOf(recipients);
  }

  /** Returns the names of the Weir users among the recipients, without duplicates. */
  public List<String> subscriberNames() {
    return recipients.stream()
        .map(Recipient::mail)
        .filter(Objects::nonNull)
        .flatMap(mail -> mail.users().stream())
        .distinct()
        .toList();
  }
}
