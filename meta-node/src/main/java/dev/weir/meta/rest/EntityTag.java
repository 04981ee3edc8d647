package dev.weir.meta.rest;

import dev.weir.contracts.hash.Sha256;
import java.util.Arrays;
import java.util.Locale;
import org.apache.iceberg.rest.RESTCatalogProperties.SnapshotMode;
import org.jspecify.annotations.Nullable;

/**
 * Computes the ETag of a load-table response. Metadata files are immutable, so the file's location
 * and the snapshot mode identify the response.
 */
final class EntityTag {
  private static final int BYTES = 16;

  private EntityTag() {}

  static String of(String metadataLocation, SnapshotMode mode) {
    String version = mode.name().toLowerCase(Locale.ROOT) + " " + metadataLocation;
    return "W/\"" + Sha256.hex(version, BYTES) + "\"";
  }

  /** Returns whether an {@code If-None-Match} header contains the tag. */
  static boolean matches(@Nullable String ifNoneMatch, String etag) {
    return ifNoneMatch != null
        && Arrays.stream(ifNoneMatch.split(",", -1)).map(String::strip).anyMatch(etag::equals);
  }
}
