package dev.weir.report.thumbnail;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.cache.CachedValue;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportRows;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renders thumbnails into the shared cache, without ever resuming a cluster. Thread-safe. */
public final class ThumbnailRenderer {
  private static final Logger LOG = LoggerFactory.getLogger(ThumbnailRenderer.class);

  private final ReportReader reader;
  private final DocumentWriter writer;
  private final OutputGuard guard;
  private final SharedCache cache;
  private final InstantSource clock;

  public ThumbnailRenderer(
      ReportReader reader,
      DocumentWriter writer,
      OutputGuard guard,
      SharedCache cache,
      InstantSource clock) {
    this.reader = reader;
    this.writer = writer;
    this.guard = guard;
    this.cache = cache;
    this.clock = clock;
  }

  /**
   * Renders and caches a thumbnail, unless another process has done so since the request was made.
   *
   * @return empty if the rows are not available now, in which case the last thumbnail stays cached
   */
  public Optional<CachedValue<Thumbnail>> render(Caller viewer, ThumbnailRequest request)
      throws InterruptedException {
    Optional<CachedValue<Thumbnail>> newer =
        cache
            .find(request.key(), Thumbnail.class)
            .filter(found -> found.header().renderedEpochMillis() > request.replacesEpochMillis());
    if (newer.isPresent()) {
      return newer;
    }
    Instant now = clock.instant();
    List<String> tables = request.tables();
    OutputAccess access = OutputAccess.PUBLIC;
    byte[] png = {};
    try {
      ReportRows rows = reader.readWithoutWaking(viewer, request.slug(), now);
      // The tables actually read are more accurate than those recorded when the dashboard was
      // stored.
      tables = rows.tables();
      access = rows.access();
      if (rows.failures() == 0 && isUnrestricted(viewer, access)) {
        png = writer.thumbnail(rows);
      }
    } catch (WeirException e) {
      LOG.atDebug()
          .addKeyValue("dashboard", request.slug())
          .addKeyValue("reason", e.getMessage())
          .log("failed to render dashboard thumbnail");
      if (ReportReader.isTransient(e)) {
        return Optional.empty();
      }
    }
    // Later than the replaced thumbnail even if the clocks of two processes differ.
    long rendered = Math.max(now.toEpochMilli(), request.replacesEpochMillis() + 1);
    CachedValue<Thumbnail> thumbnail =
        new CachedValue<>(new Thumbnail(tables, request.state(), access, rendered), png);
    cache.put(request.key(), thumbnail.encode());
    return Optional.of(thumbnail);
  }

  /** Other users see the image, so the viewer must have no row filter or mask on its sources. */
  private boolean isUnrestricted(Caller viewer, OutputAccess access) {
    List<OutputAccess.Source> unrestricted =
        access.sources().stream()
            .map(
                source ->
                    new OutputAccess.Source(
                        source.namespace(),
                        source.name(),
                        source.uuid(),
                        "",
                        source.version(),
                        null))
            .toList();
    return guard.forViewer(viewer).allows(new OutputAccess(unrestricted, null));
  }
}
