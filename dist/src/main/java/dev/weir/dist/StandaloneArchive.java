package dev.weir.dist;

import dev.weir.build.BuildCache;
import dev.weir.build.LayerWriter;
import dev.weir.build.RuntimeLayer;
import dev.weir.build.WorkDirectory;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * The standalone distribution for one architecture: an archive with the launcher, Java runtime,
 * application and examples. Two builds of the same commit produce identical archives, provided that
 * their compiled classes are identical.
 *
 * @param checkout the clone; the server application must already be built
 * @param legal the notices to include
 * @param architecture the architecture of the runtime
 * @param runtime the Java runtime to include
 */
public record StandaloneArchive(
    Checkout checkout, LegalFiles legal, Architecture architecture, JavaRuntime runtime) {
  /** The source of a Java runtime. */
  @FunctionalInterface
  public interface JavaRuntime {
    /** Adds the runtime's home directory as {@code path}. */
    void write(LayerWriter writer, String path) throws IOException;
  }

  /**
   * Returns the archive for this machine, with a runtime that is linked from the running JDK.
   *
   * @throws WeirException if this machine does not run Linux
   */
  public static StandaloneArchive ofHost(Checkout checkout, BuildCache cache) {
    Architecture architecture = Architecture.ofHost();
    if (!architecture.runsOnHost()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "an archive runs only on Linux, and this JDK is for " + System.getProperty("os.name"),
          "Run ./weir up in the clone, or build the Linux archives with ./weir release.");
    }
    return new StandaloneArchive(
        checkout,
        LegalFiles.of(checkout),
        architecture,
        (writer, path) -> writer.layer(RuntimeLayer.require(cache), RuntimeLayer.HOME, path));
  }

  /**
   * Writes {@code weir-VERSION-linux-ARCH.tar.gz} into the directory.
   *
   * @param compressed whether to compress the content, which takes most of the time. The file has
   *     the gzip format in both cases.
   */
  public Path write(Path folder, boolean compressed) throws IOException {
    String name = "weir-" + checkout.version() + "-linux-" + architecture.machine();
    try (WorkDirectory work = WorkDirectory.in(folder)) {
      Path unfinished = work.resolve("archive");
      try (OutputStream file = Files.newOutputStream(unfinished);
          LayerWriter writer = new LayerWriter(gzip(file, compressed), checkout.commitTime())) {
        writeDocuments(writer, name);
        writePrograms(writer, name, work.resolve("lib"));
      }
      return Files.move(
          unfinished, folder.resolve(name + ".tar.gz"), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  static OutputStream gzip(OutputStream file, boolean compressed) throws IOException {
    return new GZIPOutputStream(file, 1 << 16) {
      {
        def.setLevel(compressed ? Deflater.DEFAULT_COMPRESSION : Deflater.NO_COMPRESSION);
      }
    };
  }

  private void writeDocuments(LayerWriter writer, String name) throws IOException {
    for (Map.Entry<String, byte[]> file : legal.read(Checkout.SERVER).entrySet()) {
      writer.file(name + "/" + file.getKey(), LayerWriter.FILE_MODE, file.getValue());
    }
    writer.tree(checkout.root().resolve("examples"), name + "/examples");
  }

  private void writePrograms(LayerWriter writer, String name, Path staged) throws IOException {
    Path root = checkout.root();
    Path app = checkout.application(Checkout.SERVER);
    writer.copy(root.resolve("dist/src/main/archive/weir"), name + "/weir");
    writer.copy(root.resolve("kubectl-weir"), name + "/kubectl-weir");
    String libraries = name + "/lib";
    writer.copy(root.resolve("cli/src/main/launch/launch.sh"), libraries + "/launch.sh");
    runtime.write(writer, libraries + "/java");
    for (String directory : List.of("app", "quarkus")) {
      writer.tree(app.resolve(directory), libraries + "/app/" + directory);
    }
    writer.copy(app.resolve("quarkus-run.jar"), libraries + "/app/quarkus-run.jar");
    // Store the jars uncompressed, because compressing the whole archive gives a smaller result
    // than compressing each class separately.
    NativeLibraries filter = new NativeLibraries(architecture, 0);
    for (Path jar : checkout.libraries(Checkout.SERVER)) {
      filter.copy(app.resolve(jar), staged.resolve("app").resolve(jar), staged.resolve("native"));
    }
    writer.tree(staged, libraries);
  }
}
