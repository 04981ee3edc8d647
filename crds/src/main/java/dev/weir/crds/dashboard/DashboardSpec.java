package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.calendar.CalendarSettings;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.reference.WarehouseRef;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.Visibility;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The desired state of a Dashboard. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.queries) || self.queries.all(a, self.queries.exists_one(b, b.name == a.name))",
    message = "queries must have different names")
@ValidationRule(
    value = "self.charts.all(a, self.charts.exists_one(b, b.name == a.name))",
    message = "charts must have different names")
@ValidationRule(
    value =
        "!has(self.filters) || self.filters.all(a, self.filters.exists_one(b, b.name == a.name))",
    message = "filters must have different names")
@ValidationRule(
    value =
        "self.charts.all(c, !has(c.query) || (has(self.queries) && self.queries.exists(q, q.name =="
            + " c.query)))",
    message = "a chart references a query that is not defined in queries")
@ValidationRule(
    value = "!has(self.layout) || self.layout.all(l, self.charts.exists(c, c.name == l.chart))",
    message = "layout references a chart that is not defined in charts")
@ValidationRule(
    value =
        "self.charts.all(c, !has(c.crossFilter) || (has(self.filters) && self.filters.exists(f,"
            + " f.name == c.crossFilter.filter)))",
    message = "a cross-filter references a filter that is not defined in filters")
@ValidationRule(
    value =
        "self.charts.all(c, !has(c.ignoreFilters) || c.ignoreFilters.all(i, has(self.filters) &&"
            + " self.filters.exists(f, f.name == i)))",
    message = "ignoreFilters references a filter that is not defined in filters")
public record DashboardSpec(
    @Required @JsonPropertyDescription("The Warehouse whose tables the dashboard queries.")
        WarehouseRef warehouseRef,
    @JsonPropertyDescription(
            "The ComputeCluster that runs the queries. Defaults to the warehouse's "
                + "default cluster.")
        @Nullable ObjectRef computeClusterRef,
    @Required
        @Size(min = 1, max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Title of the dashboard.")
        String title,
    @Size(max = 10000) @JsonPropertyDescription("Description of the dashboard, in Markdown.")
        @Nullable String description,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription(
            "Folder in which the web app lists the dashboard. Use `/` for nested folders.")
        @Nullable String folder,
    @Default("default")
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("SQL namespace used to resolve unqualified table names.")
        String namespace,
    @JsonPropertyDescription("Automatic refresh of an open dashboard.") Refresh refresh,
    @JsonPropertyDescription(
            "Calendar of the dashboard. Each field defaults to the warehouse's calendar.")
        @Nullable CalendarSettings calendar,
    @Size(max = 100) @JsonPropertyDescription("Named queries that several charts can share.")
        List<NamedQuery> queries,
    @Required @Size(min = 1, max = 100) @JsonPropertyDescription("Charts of the dashboard.")
        List<Chart> charts,
    @Size(max = 30) @JsonPropertyDescription("Filter controls shown above the charts.")
        List<Filter> filters,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Position and size of the charts. Charts that are not listed are placed "
                + "below, at half the page width.")
        List<LayoutItem> layout,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Tabs, from left to right. Without tabs, the dashboard is a single page.")
        List<Tab> tabs,
    @JsonPropertyDescription(Visibility.DESCRIPTION) @Nullable Visibility visibility,
    @Size(max = ContentGrant.GRANTS_MAX)
        @JsonPropertyDescription(
            "Users and roles that may view the dashboard, or edit it with `Update`. Its owner and "
                + "administrators may always edit it. "
                + "Viewers always see only the rows that their own privileges allow.")
        List<ContentGrant> grants) {

  public DashboardSpec {
    namespace = SpecDefaults.orElse(namespace, "default");
    refresh = SpecDefaults.orElse(refresh, new Refresh(0));
    queries = SpecDefaults.copyOf(queries);
    charts = SpecDefaults.copyOf(charts);
    filters = SpecDefaults.copyOf(filters);
    layout = SpecDefaults.copyOf(layout);
    tabs = SpecDefaults.copyOf(tabs);
    grants = SpecDefaults.copyOf(grants);
  }
}
