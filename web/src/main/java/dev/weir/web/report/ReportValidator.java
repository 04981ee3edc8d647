package dev.weir.web.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.weir.content.ContentValidation;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.report.AlertCondition;
import dev.weir.crds.report.BucketRecipient;
import dev.weir.crds.report.MailRecipient;
import dev.weir.crds.report.Recipient;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportContent;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.report.WebhookRecipient;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.report.ReportSubscribers;
import dev.weir.report.rows.ConditionRows;
import dev.weir.report.rows.ReportCharts;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportTarget;
import dev.weir.web.chart.QueryChecks;
import dev.weir.web.content.ContentStore;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates a report, including its queries, and reports all problems. Thread-safe. */
final class ReportValidator implements ContentStore.Validator<Report> {
  private static final Pattern ADDRESS = Pattern.compile("[^\\s@,;<>\"]+@[^\\s@,;<>\"]+");

  /** Restricts output to {@code reports/} because the rest of the object store holds table data. */
  private static final Pattern PREFIX = Pattern.compile("reports(/[\\w=-][\\w.=-]*)+/?");

  private final QueryGateway gateway;
  private final ContentRepository contents;
  private final ReportReader reader;
  private final ReportSubscribers subscribers;
  private final TeamDirectory teams;

  ReportValidator(
      QueryGateway gateway,
      ContentRepository contents,
      ReportReader reader,
      ReportSubscribers subscribers,
      TeamDirectory teams) {
    this.gateway = gateway;
    this.contents = contents;
    this.reader = reader;
    this.subscribers = subscribers;
    this.teams = teams;
  }

  /** Includes the queries of the charts or cells that the report sends. */
  @Override
  public List<Problem> listQueryProblems(Caller caller, Slug slug, Report report) {
    ReportSpec spec = report.getSpec();
    List<Problem> problems = new ArrayList<>(describeSql(caller, slug, spec).problems());
    if (spec.content().sql() != null) {
      return problems;
    }
    String path =
        spec.content().dashboardRef() == null
            ? "spec.content.notebookRef"
            : "spec.content.dashboardRef";
    try {
      checkContent(
          caller,
          slug,
          report,
          problems,
          charts -> describeCharts(path, charts, spec.content().chart(), problems));
    } catch (WeirException e) {
      problems.add(toProblem(path, "", e));
    }
    return problems;
  }

  private void describeCharts(
      String path, ReportCharts charts, @Nullable String only, List<Problem> problems) {
    ReportCharts sent = only == null ? charts : charts.only(only);
    sent.refusals()
        .forEach((name, e) -> problems.add(QueryChecks.toProblem(path, "\"" + name + "\": ", e)));
    sent.queries()
        .forEach(
            (name, query) -> {
              try {
                var unused = describeCurrent(query);
              } catch (WeirException e) {
                problems.add(toProblem(path, "\"" + name + "\": ", e));
              }
            });
  }

  /** A run pins an instant, at which a table may have other columns or no snapshot. */
  private StatementDescription describeCurrent(QueryRequest query) {
    return gateway.describe(query.withAsOf(null));
  }

  /** Omits the message, because the query is not the report's and its error may quote rows. */
  private static Problem toProblem(String path, String prefix, WeirException failure) {
    Problem unused = QueryChecks.toProblem(path, prefix, failure);
    return Problem.of(
        path,
        prefix + "a query fails with " + failure.code(),
        "correct the dashboard or notebook, or its tables");
  }

  private QueryChecks describeSql(Caller caller, Slug slug, ReportSpec spec) {
    QueryChecks queries =
        new QueryChecks(
            gateway::describe,
            caller,
            spec.namespace(),
            spec.computeClusterRef(),
            new Origin(Origin.Kind.REPORT, slug.label(), null));
    if (spec.content().sql() != null) {
      var unused = queries.describe("spec.content.sql", "the query", spec.content().sql());
    }
    if (spec.condition() != null && spec.condition().sql() != null) {
      var unused = queries.describe("spec.condition.sql", "the condition", spec.condition().sql());
    }
    return queries;
  }

  @Override
  public ContentValidation validate(Caller caller, Slug slug, Report report) {
    ReportSpec spec = report.getSpec();
    QueryChecks queries = describeSql(caller, slug, spec);
    List<Problem> problems = new ArrayList<>(queries.problems());
    if (spec.content().sql() == null) {
      checkContent(caller, slug, report, problems, charts -> {});
    }
    checkUsers(caller, slug, spec, problems);
    for (int i = 0; i < spec.recipients().size(); i++) {
      WebhookRecipient webhook = spec.recipients().get(i).webhook();
      if (webhook != null) {
        webhook.requireUsableBy(caller, slug.namespace());
      }
      BucketRecipient bucket = spec.recipients().get(i).bucket();
      if (bucket != null) {
        bucket.requireUsableBy(caller, teams.list());
      }
      checkRecipient("spec.recipients[" + i + "]", spec.recipients().get(i), problems);
    }
    if (spec.failuresTo() != null) {
      checkAddress("spec.failuresTo", spec.failuresTo(), problems);
    }
    return new ContentValidation(
        spec.title(),
        null,
        spec.recipients().size(),
        queries.relations(),
        problems,
        JsonNodeFactory.instance.objectNode());
  }

  /** Checks the dashboard or notebook, and the filters, charts and column that the report names. */
  private void checkContent(
      Caller caller,
      Slug slug,
      Report report,
      List<Problem> problems,
      Consumer<ReportCharts> furtherCheck) {
    ReportContent content = report.getSpec().content();
    AlertCondition condition = report.getSpec().condition();
    ContentKey key = new ContentKey(caller.tenant(), ContentKind.REPORT, slug.text());
    Referrer draft =
        Referrer.ofDraft(
            caller,
            key,
            ResourceWriter.toTree(report),
            contents.find(key).map(StoredContent::summary));
    String path = "spec.content.filters";
    try {
      ReportCharts charts =
          new ReportTarget(contents, draft, report)
              .read(resolved -> reader.load(resolved, caller, ZonedDateTime.now(ZoneOffset.UTC)));
      if (content.chart() != null) {
        path = "spec.content.chart";
        var unused = charts.query(content.chart());
      }
      furtherCheck.accept(charts);
      if (condition != null && condition.chart() != null && condition.column() != null) {
        path = "spec.condition.chart";
        List<ResultColumn> columns = describeCurrent(charts.query(condition.chart())).columns();
        // The columns are unknown while the chart's Trino cluster is not running.
        if (!columns.isEmpty()) {
          path = "spec.condition.column";
          int unused = ConditionRows.numericColumn(columns, condition.column());
        }
      }
    } catch (WeirException e) {
      problems.add(
          switch (e.code()) {
            // Report a missing dashboard or notebook like a missing table, because it may be
            // created later.
            case RESOURCE_NOT_FOUND ->
                Problem.of(
                        content.dashboardRef() == null
                            ? "spec.content.notebookRef"
                            : "spec.content.dashboardRef",
                        e.getMessage(),
                        e.hint())
                    .withMissingTable();
            case BAD_REQUEST -> Problem.of(path, e.getMessage(), e.hint());
            default -> throw e;
          });
    }
  }

  private void checkUsers(Caller caller, Slug slug, ReportSpec spec, List<Problem> problems) {
    ContentKey key = new ContentKey(caller.tenant(), ContentKind.REPORT, slug.text());
    for (String name : subscribers.listUnknown(key, spec.subscriberNames())) {
      // Like a table, the user may be created later, so an applier tries again.
      problems.add(
          Problem.of(
                  "spec.recipients",
                  "there is no user \"" + name + "\"",
                  "create or invite the user, or list an email address in mail.to")
              .withMissingTable());
    }
  }

  private static void checkRecipient(String path, Recipient recipient, List<Problem> problems) {
    MailRecipient mail = recipient.mail();
    if (mail != null) {
      for (int i = 0; i < mail.to().size(); i++) {
        checkAddress(path + ".mail.to[" + i + "]", mail.to().get(i), problems);
      }
    }
    BucketRecipient bucket = recipient.bucket();
    if (bucket != null && !PREFIX.matcher(bucket.prefix()).matches()) {
      problems.add(
          Problem.of(
              path + ".bucket.prefix",
              "\"" + bucket.prefix() + "\" is not a valid path under reports/",
              "use a prefix such as reports/on-time, with letters, digits, - and _"));
    }
  }

  private static void checkAddress(String path, String address, List<Problem> problems) {
    if (!ADDRESS.matcher(address).matches()) {
      problems.add(
          Problem.of(
              path,
              "\"" + address + "\" is not a valid email address",
              "use an address such as ada@example.com"));
    }
  }
}
