package dev.weir.content.dashboard;

import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.QueryCompiler;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.query.StructuredQuery;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Turns the charts of a dashboard into queries, under the filters of a request. Chart data,
 * downloads, drills, thumbnails and reports all use it. Thread-safe.
 */
public final class ChartCompiler {
  private final SourceResolver sources;
  private final QueryGateway gateway;

  /**
   * Creates the compiler.
   *
   * @param gateway runs the query that determines which values an "Other" mark excludes
   */
  public ChartCompiler(SourceResolver sources, QueryGateway gateway) {
    this.sources = sources;
    this.gateway = gateway;
  }

  public SourceResolver sources() {
    return sources;
  }

  /**
   * Returns a dashboard as the caller sees it under a request.
   *
   * @param request filters and options; null for the defaults
   * @param calendar the dashboard's {@link #calendar}
   */
  DashboardView view(
      Caller caller,
      LoadedDashboard dashboard,
      @Nullable ChartDataRequest request,
      EffectiveCalendar calendar) {
    return new DashboardView(sources, gateway, caller, dashboard, request, calendar);
  }

  /** Like the other overload, and loads the calendar. */
  public DashboardView view(
      Caller caller, LoadedDashboard dashboard, @Nullable ChartDataRequest request) {
    return view(caller, dashboard, request, calendar(dashboard));
  }

  /** Returns the warehouse's calendar with the fields that the dashboard overrides. */
  public EffectiveCalendar calendar(LoadedDashboard dashboard) {
    return sources
        .calendars()
        .load(dashboard.referrer().key().tenant())
        .with(dashboard.spec().calendar());
  }

  /**
   * Compiles a structured query of a dashboard without the dashboard's filters.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, STATEMENT_NOT_SUPPORTED
   */
  public CompiledQuery compile(LoadedDashboard dashboard, StructuredQuery query) {
    return QueryCompiler.compile(
        query, sources.load(dashboard, query), Calendars.at(calendar(dashboard), Instant.now()));
  }
}
