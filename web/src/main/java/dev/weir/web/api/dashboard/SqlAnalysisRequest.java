package dev.weir.web.api.dashboard;

/** The SQL of a chart that belongs to no dashboard. */
public record SqlAnalysisRequest(String sql) {}
