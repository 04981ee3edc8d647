package dev.weir.e2e.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/** Finds machine code in tar files and their jars, by content and whatever the file's name. */
final class NativeBinaries {
  private static final int HEADER_BYTES = 20;

  private final Map<String, String> found = new TreeMap<>();
  private final List<String> paths = new ArrayList<>();

  /** Returns the platform of each binary, by path: amd64, arm64 or a description of another. */
  Map<String, String> found() {
    return found;
  }

  /** Returns the paths of all entries of the tar files. */
  List<String> paths() {
    return paths;
  }

  void scanTar(InputStream content) throws IOException {
    TarArchiveInputStream tar = new TarArchiveInputStream(content);
    for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      paths.add(entry.getName());
      scan(entry.getName(), tar);
    }
  }

  private void scan(String path, InputStream content) throws IOException {
    if (path.endsWith(".jar")) {
      scanJar(path, content.readAllBytes());
      return;
    }
    String header = HexFormat.of().formatHex(content.readNBytes(HEADER_BYTES));
    if (header.startsWith("7f454c46")) {
      found.put(
          path, Map.of("3e00", "amd64", "b700", "arm64").getOrDefault(header.substring(36), "ELF"));
    } else if (header.matches("(4d5a(90|78)00|c[ef]faedfe|cafebabe0000000[1-9]).*")) {
      found.put(path, "Windows or macOS");
    }
  }

  /** Uses the jar's index, so that only the header of each entry is decompressed. */
  private void scanJar(String path, byte[] content) throws IOException {
    try (ZipFile jar =
        ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(content)).get()) {
      for (ZipArchiveEntry entry : Collections.list(jar.getEntries())) {
        try (InputStream file = jar.getInputStream(entry)) {
          scan(path + "!" + entry.getName(), file);
        }
      }
    }
  }
}
