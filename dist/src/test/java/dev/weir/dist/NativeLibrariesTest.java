package dev.weir.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.e2e.cluster.image.Layer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibrariesTest {
  @TempDir Path folder;

  @Test
  void shouldExtractTheLibraryOfItsPlatformAndStripTheOthers() throws Exception {
    Path jars = Files.createDirectories(folder.resolve("lib/main")).getParent();
    zip(
        jars.resolve("main/duckdb.jar"),
        "org/duckdb/A.class",
        "libduckdb_java.so_linux_amd64",
        "libduckdb_java.so_linux_arm64",
        "libduckdb_java.so_windows_amd64");
    zip(
        jars.resolve("main/rocksdb.jar"),
        "librocksdbjni-linux64.so",
        "librocksdbjni-linux64-musl.so",
        "librocksdbjni-win64.dll",
        "librocksdbjni-osx-arm64.jnilib");
    zip(jars.resolve("main/other.jar"), "other.class");
    zip(
        jars.resolve("main/small.jar"),
        "META-INF/native/libnetty_linux_x86_64.so",
        "META-INF/native/libnetty_linux_aarch_64.so",
        "META-INF/native/libnetty_osx_x86_64.jnilib",
        "snappy/Linux/x86_64/libsnappy.so",
        "snappy/Linux/x86_64-musl/libsnappy.so",
        "snappy/Linux/aarch64/libsnappy.so",
        "snappy/FreeBSD/x86_64/libsnappy.so",
        "snappy/Windows/x86_64/snappy.dll");
    byte[] other = Files.readAllBytes(jars.resolve("main/other.jar"));

    Map<String, byte[]> written = write(jars, "amd64");

    assertThat(written)
        .containsOnlyKeys(
            "app/lib/main/duckdb.jar",
            "app/lib/main/rocksdb.jar",
            "app/lib/main/other.jar",
            "app/lib/main/small.jar",
            "native/libduckdb_java.so",
            "native/librocksdbjni.so");
    assertThat(written.get("native/libduckdb_java.so"))
        .asString()
        .isEqualTo("libduckdb_java.so_linux_amd64");
    assertThat(written.get("native/librocksdbjni.so"))
        .asString()
        .isEqualTo("librocksdbjni-linux64.so");
    assertThat(names(written.get("app/lib/main/duckdb.jar"))).isEqualTo("org/duckdb/A.class ");
    assertThat(names(written.get("app/lib/main/rocksdb.jar"))).isEmpty();
    assertThat(written.get("app/lib/main/other.jar")).isEqualTo(other);
    assertThat(names(written.get("app/lib/main/small.jar")))
        .isEqualTo("META-INF/native/libnetty_linux_x86_64.so snappy/Linux/x86_64/libsnappy.so ");
    Map<String, byte[]> arm = write(jars, "aarch64");
    assertThat(arm.get("native/libduckdb_java.so"))
        .asString()
        .isEqualTo("libduckdb_java.so_linux_arm64");
    assertThat(names(arm.get("app/lib/main/small.jar")))
        .isEqualTo("META-INF/native/libnetty_linux_aarch_64.so snappy/Linux/aarch64/libsnappy.so ");
  }

  @Test
  void shouldKeepALibraryUnlessItNamesAnotherPlatform() throws Exception {
    Path jars = Files.createDirectories(folder.resolve("lib"));
    zip(
        jars.resolve("script.jar"),
        "jni/linux_x64/libscript.so",
        "jni/linux_aarch64/libscript.so",
        "jni/linux/x86/libscript.so",
        "jni/linux-ppc64le/libscript.so",
        "jni/linux_em64t/libscript.so",
        "jni/windows_x64/libscript.dll");

    assertThat(names(write(jars, "amd64").get("app/lib/script.jar")))
        .isEqualTo("jni/linux_x64/libscript.so jni/linux_em64t/libscript.so ");
  }

  private Map<String, byte[]> write(Path jars, String architecture) throws IOException {
    Path tar = folder.resolve("layer.tar");
    String unused =
        Layer.write(
            tar,
            layer -> new NativeLibraries(architecture, -1).write(jars, layer, "app/lib", "native"));
    Map<String, byte[]> files = new LinkedHashMap<>();
    try (TarArchiveInputStream in = new TarArchiveInputStream(Files.newInputStream(tar))) {
      for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (!entry.isDirectory()) {
          files.put(entry.getName(), in.readAllBytes());
        }
      }
    }
    return files;
  }

  /** Writes a jar in which each entry contains its own name. */
  private static void zip(Path jar, String... names) throws IOException {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String name : names) {
        out.putNextEntry(new ZipEntry(name));
        out.write(name.getBytes(StandardCharsets.UTF_8));
        out.closeEntry();
      }
    }
  }

  private static String names(byte[] jar) throws IOException {
    StringBuilder names = new StringBuilder();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        names.append(entry.getName()).append(' ');
      }
    }
    return names.toString();
  }
}
