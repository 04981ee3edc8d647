package dev.weir.meta.rest;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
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
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256")
              .digest(
                  (mode.name().toLowerCase(Locale.ROOT) + " " + metadataLocation)
                      .getBytes(StandardCharsets.UTF_8));
      return "W/\"" + HexFormat.of().formatHex(digest, 0, BYTES) + "\"";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }

  /** Returns whether an {@code If-None-Match} header contains the tag. */
  static boolean matches(@Nullable String ifNoneMatch, String etag) {
    return ifNoneMatch != null
        && Arrays.stream(ifNoneMatch.split(",", -1)).map(String::strip).anyMatch(etag::equals);
  }
}
