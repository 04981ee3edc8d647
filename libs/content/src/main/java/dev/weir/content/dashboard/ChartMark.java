package dev.weir.content.dashboard;

import dev.weir.content.query.Mark;

/**
 * A cross-filter: a mark that the user selected on another chart of the dashboard.
 *
 * @param chart name of the chart that has the mark
 */
public record ChartMark(String chart, Mark mark) {}
