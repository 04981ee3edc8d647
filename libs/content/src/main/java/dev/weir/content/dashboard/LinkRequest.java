package dev.weir.content.dashboard;

import dev.weir.content.query.Mark;
import org.jspecify.annotations.Nullable;

/**
 * A request for the links of a mark.
 *
 * @param view the dashboard's filters; null for the defaults
 * @param mark its {@code values} may include any result column of a chart with SQL; null for the
 *     whole chart
 */
public record LinkRequest(@Nullable ChartDataRequest view, @Nullable Mark mark) {}
