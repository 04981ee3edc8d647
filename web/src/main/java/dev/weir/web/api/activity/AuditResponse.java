package dev.weir.web.api.activity;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the audit log.
 *
 * @param entries the entries, newest first
 * @param next cursor to pass as {@code before} for older entries; null on the last page
 */
public record AuditResponse(List<AuditItem> entries, @Nullable String next) {}
