package dev.weir.web.api.lineage;

/**
 * A user who read a table, directly or through an object such as a dashboard.
 *
 * @param reads number of reads in the reporting period
 * @param lastEpochMillis time of the last read
 */
public record ReadingUser(String user, long reads, long lastEpochMillis) {}
