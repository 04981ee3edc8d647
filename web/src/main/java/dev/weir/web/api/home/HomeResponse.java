package dev.weir.web.api.home;

import dev.weir.web.api.report.ReportSummary;
import java.util.List;

/**
 * The content of the caller's home page.
 *
 * @param recent the objects that the caller opened or created, newest first
 * @param favourites starred objects, sorted by title
 * @param attention items that need the caller's attention
 * @param tables number of tables and views visible to the caller
 * @param firstVisit whether the caller has not opened any object yet
 * @param shared other users' objects that are shared with the caller or the caller's roles
 * @param popular the most used objects that are visible to the caller
 * @param reports some of the caller's reports, failed ones first
 */
public record HomeResponse(
    List<ContentItem> recent,
    List<ContentItem> favourites,
    List<AttentionItem> attention,
    int tables,
    boolean firstVisit,
    List<ContentItem> shared,
    List<ContentItem> popular,
    List<ReportSummary> reports) {}
