package dev.weir.contracts.job;

import dev.weir.contracts.cache.CacheKey;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.StatementDescription;
import java.util.Objects;

/**
 * The payload of a job that exports a complete query result to a file.
 *
 * @param query the query to export
 * @param format the file format
 * @param name the file name, including its extension
 */
public record BackgroundExport(BackgroundQuery query, ExportFormat format, String name) {

  /** The job kind of exports. */
  public static final String JOB_KIND = "export";

  /**
   * Returns the key under which the cache holds the ID of a job that has written this file. The key
   * includes the user, because only a job's owner may read the job.
   *
   * @param resultKey see {@link StatementDescription#resultKey}
   */
  public CacheKey cacheKey(Caller owner, String resultKey) {
    return CacheKey.of(
        CacheKey.Kind.EXPORT,
        JOB_KIND,
        resultKey,
        owner.id(),
        Objects.requireNonNullElse(query.cluster(), ""),
        format.name(),
        name);
  }
}
