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
 * Native libraries that jars carry for every platform, as one platform needs them: the large ones
 * unpacked, in a folder of {@code java.library.path}, since they would be unpacked from the jar at
 * each start, and jars prefer their own. Pure but for reading.
 */
final class NativeLibraries {
  private static final Pattern UNPACKED =
      Pattern.compile("lib(duckdb_java|rocksdbjni)[^/]*\\.(so|jnilib|dll)[^/]*");
  private static final Pattern NATIVE = Pattern.compile(".*\\.(so|jnilib|dylib|dll)");

  /**
   * In the names of libraries for Linux on other C libraries, and for other systems that have .so.
   */
  private static final Pattern ELSEWHERE = Pattern.compile("(?i).*(musl|android|freebsd|sunos).*");

  /**
   * Architectures as library paths name them. Only a library that names another architecture is
   * removed, so an unknown spelling costs space instead of breaking a feature.
   */
  private static final String X86_NAMES = "x86_64|amd64|x64";

  private static final String ARM_NAMES = "aarch_?64|arm64";
  private static final String OTHER_NAMES =
      "x86(?!_64)|i[36]86|arm(v\\d+)?|ppc(64(le)?)?|s390x|riscv64|loongarch64";

  /** Identifies these rules in the hash of a cached layer. */
  static final String RULES = String.join(" ", X86_NAMES, ARM_NAMES, OTHER_NAMES);

  /** Names in the jar, and those by which a JVM looks for them. */
  private record Library(String carried, String loaded) {}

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
   * @param architecture as {@code os.arch} says it
   * @param level of compression of every jar, from 0 to 9; -1 leaves those as they are that need no
   *     change
   */
  NativeLibraries(String architecture, int level) {
    boolean arm = architecture.equals("aarch64");
    this.libraries = arm ? ARM : X86;
    this.foreign =
        Pattern.compile(".*[/_-](" + (arm ? X86_NAMES : ARM_NAMES) + "|" + OTHER_NAMES + ")[/.].*");
    this.level = level;
  }

  /** Adds a folder of jars without native libraries, and these to another folder. */
  void write(Path jars, LayerWriter layer, String path, String librariesPath) throws IOException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(jars)) {
      files = walk.filter(Files::isRegularFile).sorted().toList();
    }
    for (Path file : files) {
      String target = path + "/" + jars.relativize(file);
      if (!file.toString().endsWith(".jar") || (level < 0 && !carries(file))) {
        layer.copy(file, target);
        continue;
      }
      try (ZipFile jar = new ZipFile(file.toFile())) {
        layer.file(target, LayerWriter.FILE_MODE, without(jar));
        for (Library library : libraries) {
          ZipEntry entry = jar.getEntry(library.carried());
          if (entry != null) {
            try (InputStream content = jar.getInputStream(entry)) {
              layer.file(
                  librariesPath + "/" + library.loaded(),
                  LayerWriter.PROGRAM_MODE,
                  entry.getSize(),
                  content);
            }
          }
        }
      }
    }
  }

  private boolean carries(Path file) throws IOException {
    try (ZipFile jar = new ZipFile(file.toFile())) {
      return jar.stream().anyMatch(entry -> isLeftOut(entry.getName()));
    }
  }

  private boolean isLeftOut(String name) {
    boolean usable =
        name.endsWith(".so")
            && !foreign.matcher(name).matches()
            && !ELSEWHERE.matcher(name).matches();
    return UNPACKED.matcher(name).matches() || (NATIVE.matcher(name).matches() && !usable);
  }

  private byte[] without(ZipFile jar) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream copy = new ZipOutputStream(bytes)) {
      copy.setLevel(level);
      Enumeration<? extends ZipEntry> entries = jar.entries();
      while (entries.hasMoreElements()) {
        ZipEntry original = entries.nextElement();
        if (!isLeftOut(original.getName())) {
          ZipEntry entry = new ZipEntry(original.getName());
          // The time of day in the zip's own terms, so that no time zone gets into the bytes.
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
