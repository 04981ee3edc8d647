package dev.weir.web.api.dashboard;

import dev.weir.content.dashboard.ChartDataRequest;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The chart requests of a dashboard that a user has opened, by chart name.
 *
 * @param shown the charts whose data is being requested
 * @param hidden the charts that the user may view later, such as those on other tabs
 */
public record WarmDashboardRequest(
    @Nullable Map<String, ChartDataRequest> shown,
    @Nullable Map<String, ChartDataRequest> hidden) {}
