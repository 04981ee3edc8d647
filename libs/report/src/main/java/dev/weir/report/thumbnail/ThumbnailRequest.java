package dev.weir.report.thumbnail;

import dev.weir.contracts.cache.CacheKey;
import java.util.List;

/**
 * A request to render a dashboard's thumbnail, which is also the payload of a job.
 *
 * @param key covers the versions of the dashboard and its models
 * @param viewerId the user whose permissions the queries run with
 * @param tables the tables that the dashboard is expected to read
 * @param state a digest of the metadata locations of those tables
 * @param replacesEpochMillis when the outdated thumbnail was rendered; 0 if there is none
 */
public record ThumbnailRequest(
    CacheKey key,
    String slug,
    String viewerId,
    List<String> tables,
    String state,
    long replacesEpochMillis) {

  public static final String JOB_KIND = "thumbnail";
}
