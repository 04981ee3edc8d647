package dev.weir.dist;

import dev.weir.e2e.cluster.image.LayerWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Removes the native libraries of other platforms from jars, and moves the large libraries of the
 * target platform into a {@code java.library.path} directory. A moved library must not stay in its
 * jar, because the bundled copy would take precedence and be unpacked on every start. Does not
 * modify its input.
 */
final class NativeLibraries {
  private static final Pattern UNPACKED =
      Pattern.compile("lib(duckdb_java|rocksdbjni)[^/]*\\.(so|jnilib|dll)[^/]*");
  private static final Pattern NATIVE = Pattern.compile(".*\\.(so|jnilib|dylib|dll)");

  /** Matches native libraries that have the .so suffix but are not built for Linux with glibc. */
  private static final Pattern OTHER_SYSTEMS =
      Pattern.compile("(?i).*(musl|android|freebsd|sunos).*");

  /**
   * Spellings of CPU architectures in library paths. A library is removed only if its path names a
   * known architecture other than the target. An unknown spelling therefore wastes space but never
   * breaks a feature.
   */
  private static final String X86_NAMES = "x86_64|amd64|x64";

  private static final String ARM_NAMES = "aarch_?64|arm64";
  private static final String OTHER_NAMES =
      "x86(?!_64)|i[36]86|arm(v\\d+)?|ppc(64(le)?)?|s390x|riscv64|loongarch64";

  /**
   * The architecture patterns as one string. It is part of an image layer's cache key, so that
   * changing a pattern rebuilds the layer.
   */
  static final String RULES = String.join(" ", X86_NAMES, ARM_NAMES, OTHER_NAMES);

  /** A library's file name in the jar, and the name under which the JVM loads it. */
  private record Library(String bundledName, String loadName) {}

  private static final List<Library> X86 =
      List.of(
          new Library("libduckdb_java.so_linux_amd64", "libduckdb_java.so"),
          new Library("librocksdbjni-linux64.so", "librocksdbjni.so"));
  private static final List<Library> ARM =
      List.of(
          new Library("libduckdb_java.so_linux_arm64", "libduckdb_java.so"),
          new Library("librocksdbjni-linux-aarch64.so", "librocksdbjni.so"));

  private final List<Library> libraries;
  private final Pattern foreign;
  private final int level;

  /**
   * Creates a filter for one target architecture.
   *
   * @param architecture the target architecture, as in {@code os.arch}
   * @param level the compression level for all jars, from 0 to 9; with -1, a jar from which nothing
   *     is removed is copied without recompression
   */
  NativeLibraries(String architecture, int level) {
    boolean arm = architecture.equals("aarch64");
    this.libraries = arm ? ARM : X86;
    this.foreign =
        Pattern.compile(".*[/_-](" + (arm ? X86_NAMES : ARM_NAMES) + "|" + OTHER_NAMES + ")[/.].*");
    this.level = level;
  }

  /**
   * Writes the stripped jars under {@code path} and the extracted libraries under {@code
   * librariesPath}.
   */
  void write(Path jars, LayerWriter layer, String path, String librariesPath) throws IOException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(jars)) {
      files = walk.filter(Files::isRegularFile).sorted().toList();
    }
    for (Path file : files) {
      String target = path + "/" + jars.relativize(file);
      if (!file.toString().endsWith(".jar") || (level < 0 && !needsStripping(file))) {
        layer.copy(file, target);
        continue;
      }
      try (ZipFile jar = new ZipFile(file.toFile())) {
        layer.file(target, LayerWriter.FILE_MODE, strip(jar));
        for (Library library : libraries) {
          ZipEntry entry = jar.getEntry(library.bundledName());
          if (entry != null) {
            try (InputStream content = jar.getInputStream(entry)) {
              layer.file(
                  librariesPath + "/" + library.loadName(),
                  LayerWriter.EXECUTABLE_MODE,
                  entry.getSize(),
                  content);
            }
          }
        }
      }
    }
  }

  private boolean needsStripping(Path file) throws IOException {
    try (ZipFile jar = new ZipFile(file.toFile())) {
      return jar.stream().anyMatch(entry -> isExcluded(entry.getName()));
    }
  }

  private boolean isExcluded(String name) {
    boolean usable =
        name.endsWith(".so")
            && !foreign.matcher(name).matches()
            && !OTHER_SYSTEMS.matcher(name).matches();
    return UNPACKED.matcher(name).matches() || (NATIVE.matcher(name).matches() && !usable);
  }

  private byte[] strip(ZipFile jar) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream copy = new ZipOutputStream(bytes)) {
      copy.setLevel(level);
      Enumeration<? extends ZipEntry> entries = jar.entries();
      while (entries.hasMoreElements()) {
        ZipEntry original = entries.nextElement();
        if (!isExcluded(original.getName())) {
          ZipEntry entry = new ZipEntry(original.getName());
          // Copy the zip's local time, so that the output does not depend on the time zone.
          entry.setTimeLocal(original.getTimeLocal());
          copy.putNextEntry(entry);
          try (InputStream content = jar.getInputStream(original)) {
            content.transferTo(copy);
          }
          copy.closeEntry();
        }
      }
    }
    return bytes.toByteArray();
  }
}
