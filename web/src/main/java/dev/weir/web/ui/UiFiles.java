package dev.weir.web.ui;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Loads and caches the web UI's static files from the class path. Precompressed variants such as
 * {@code x.js.br} and {@code x.js.gz} are preferred if present. A path that is not a file is
 * treated as a client-side route and gets the index page. Thread-safe.
 */
public final class UiFiles {
  private static final String PAGE = "/index.html";
  private static final String HASHED_DIRECTORY = "/assets/";
  private static final long FILES_MAX = 1_000;
  private static final Pattern SAFE_PATH = Pattern.compile("(/[A-Za-z0-9_@][A-Za-z0-9._@-]*)+");
  private static final List<Variant> VARIANTS =
      List.of(new Variant("br", ".br"), new Variant("gzip", ".gz"));
  private static final Map<String, String> TYPES =
      Map.ofEntries(
          Map.entry("html", "text/html;charset=utf-8"),
          Map.entry("js", "text/javascript;charset=utf-8"),
          Map.entry("mjs", "text/javascript;charset=utf-8"),
          Map.entry("css", "text/css;charset=utf-8"),
          Map.entry("json", "application/json"),
          Map.entry("svg", "image/svg+xml"),
          Map.entry("png", "image/png"),
          Map.entry("ico", "image/x-icon"),
          Map.entry("woff2", "font/woff2"),
          Map.entry("txt", "text/plain;charset=utf-8"),
          Map.entry("webmanifest", "application/manifest+json"));

  private final ClassLoader loader;
  private final String directory;
  private final Cache<String, Optional<UiFile>> files =
      Caffeine.newBuilder().maximumSize(FILES_MAX).build();

  /**
   * Creates the loader.
   *
   * @param directory class path directory, without a trailing slash
   */
  public UiFiles(ClassLoader loader, String directory) {
    this.loader = loader;
    this.directory = directory;
  }

  private record Variant(String encoding, String suffix) {}

  /**
   * Finds the file to serve for a GET request.
   *
   * @param path normalized path, starting with a slash
   * @param acceptEncoding the Accept-Encoding header; empty if absent
   * @param wantsPage whether this is a browser navigation, for which any path that is not a file is
   *     a route
   * @return empty if the path is neither a file nor a route, or the UI is not packaged
   */
  public Optional<UiFile> find(String path, String acceptEncoding, boolean wantsPage) {
    Optional<UiFile> file = path.equals("/") ? Optional.empty() : load(path, acceptEncoding);
    if (file.isPresent()) {
      return file;
    }
    String last = path.substring(path.lastIndexOf('/') + 1);
    boolean route = !path.startsWith(HASHED_DIRECTORY) && (wantsPage || last.indexOf('.') < 0);
    return route ? load(PAGE, acceptEncoding) : Optional.empty();
  }

  private Optional<UiFile> load(String path, String acceptEncoding) {
    String extension = path.substring(path.lastIndexOf('.') + 1);
    String type = TYPES.get(extension);
    if (type == null || !SAFE_PATH.matcher(path).matches()) {
      return Optional.empty();
    }
    String accepted = acceptEncoding.toLowerCase(Locale.ROOT);
    for (Variant variant : VARIANTS) {
      if (accepts(accepted, variant.encoding())) {
        Optional<UiFile> found = load(path, type, variant);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return load(path, type, null);
  }

  private Optional<UiFile> load(String path, String type, @Nullable Variant variant) {
    String resource = directory + path + (variant == null ? "" : variant.suffix());
    Optional<UiFile> cached = files.getIfPresent(resource);
    if (cached != null) {
      return cached;
    }
    Optional<UiFile> read =
        read(resource)
            .map(
                bytes ->
                    new UiFile(
                        bytes,
                        type,
                        variant == null ? null : variant.encoding(),
                        entityTag(bytes),
                        path.startsWith(HASHED_DIRECTORY),
                        path.equals(PAGE)));
    files.put(resource, read);
    return read;
  }

  private Optional<byte[]> read(String resource) {
    try (InputStream in = loader.getResourceAsStream(resource)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the header lists the encoding with a quality other than {@code q=0}. */
  private static boolean accepts(String header, String encoding) {
    for (String part : header.split(",", -1)) {
      String[] pieces = part.strip().split(";", 2);
      if (pieces[0].strip().equals(encoding)) {
        return pieces.length == 1 || !pieces[1].strip().matches("q=0(\\.0*)?");
      }
    }
    return false;
  }

  private static String entityTag(byte[] bytes) {
    byte[] digest = Sha256.newDigest().digest(bytes);
    return '"' + HexFormat.of().formatHex(digest, 0, 12) + '"';
  }
}
