package dev.weir.report.document;

import dev.weir.contracts.cache.CacheKey;
import dev.weir.contracts.cache.CachedValue;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.crds.report.ReportFormat;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.ReportRows;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The documents in the {@link SharedCache}. A key is a digest of the rows themselves and of
 * everything else that a document shows. A caller therefore finds only a document that it could
 * have written from the rows that it has just been permitted to read. Thread-safe.
 */
final class DocumentCache {
  private record Header(String name, String type, List<String> notices) {}

  private final SharedCache cache;
  private @Nullable String build;

  DocumentCache(SharedCache cache) {
    this.cache = cache;
  }

  /** Returns the cached document, or else writes and caches it. */
  Document load(ReportRows report, ReportFormat format, Supplier<Document> writer) {
    return load(report, format, null, writer);
  }

  /**
   * Returns the cached document, or else writes and caches it.
   *
   * @param delegate lets another process cache the document after a miss; null if there is none
   */
  Document load(
      ReportRows report,
      ReportFormat format,
      @Nullable Runnable delegate,
      Supplier<Document> writer) {
    CacheKey key = cache.isAvailable() ? findKey(report, format) : null;
    if (key == null) {
      return writer.get();
    }
    Optional<CachedValue<Header>> found = cache.find(key, Header.class);
    if (found.isEmpty() && delegate != null) {
      delegate.run();
      found = cache.find(key, Header.class);
    }
    if (found.isPresent()) {
      Header header = found.get().header();
      return new Document(header.name(), header.type(), found.get().content(), header.notices());
    }
    Document written = writer.get();
    if (written.bytes().length <= cache.entryBytesMax()) {
      Header header = new Header(written.name(), written.type(), written.notices());
      cache.put(key, new CachedValue<>(header, written.bytes()).encode());
    }
    return written;
  }

  /** Returns null if the rows are too large to cache or cannot be read. */
  private @Nullable CacheKey findKey(ReportRows report, ReportFormat format) {
    long resultBytes =
        report.charts().values().stream()
            .map(ChartRows::result)
            .filter(Objects::nonNull)
            .mapToLong(result -> result.status().stats().bytesReturned())
            .sum();
    if (resultBytes > cache.entryBytesMax()) {
      return null;
    }
    List<String> inputs = new ArrayList<>();
    try {
      inputs.addAll(List.of(build(), format.name(), report.title(), report.note()));
      inputs.addAll(List.of(report.spec().toString(), report.zone().getId()));
      inputs.add(String.valueOf(report.flow()));
      for (Map.Entry<String, ChartRows> named : report.charts().entrySet()) {
        ChartRows chart = named.getValue();
        inputs.addAll(List.of(named.getKey(), chart.columns().toString(), chart.rows()));
        inputs.add(chart.truncated() + " " + chart.totalRows() + " " + chart.error());
        inputs.add(chart.result() == null ? "" : digest(chart.result()));
      }
    } catch (IOException e) {
      return null;
    }
    boolean tabular = format == ReportFormat.CSV || format == ReportFormat.EXCEL;
    return CacheKey.of(
        tabular ? CacheKey.Kind.EXPORT : CacheKey.Kind.REPORT, inputs.toArray(String[]::new));
  }

  private static String digest(QueryHandle result) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    result.writeArrow(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return result.status().stats().truncated() + HexFormat.of().formatHex(digest.digest());
  }

  /** Identifies this module's code, chart script and fonts, because they determine a document. */
  private synchronized String build() throws IOException {
    if (build == null) {
      String location =
          DocumentCache.class.getProtectionDomain().getCodeSource().getLocation().toString();
      boolean packaged = location.startsWith("file:") && location.endsWith(".jar");
      Path jar = packaged ? Path.of(URI.create(location)) : null;
      build = jar != null && Files.isRegularFile(jar) ? Sha256.hex(jar) : location;
    }
    return build;
  }
}
