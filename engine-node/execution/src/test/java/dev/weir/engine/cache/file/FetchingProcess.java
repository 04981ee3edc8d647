package dev.weir.engine.cache.file;

import static dev.weir.engine.cache.file.TestingFiles.named;
import static dev.weir.engine.cache.file.TestingFiles.reads;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/**
 * A process that caches file {@code b} (20 bytes) and then hangs while fetching file {@code a} (50
 * bytes).
 */
final class FetchingProcess {
  private FetchingProcess() {}

  static Process start(Path store, Path root) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            FetchingProcess.class.getName(),
            store.toString(),
            root.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  public static void main(String[] arguments) throws Exception {
    TestingGatedStore store = new TestingGatedStore(Path.of(arguments[0]));
    FileCache cache = TestingFiles.cache(store, Path.of(arguments[1]), 100, 2);
    cache.lease(reads(named(store, 'b', 20)), Instant.now().plusSeconds(60)).close();
    cache.save();
    store.gate(true);
    Thread.ofPlatform()
        .start(
            () ->
                cache.lease(reads(named(store, 'a', 50)), Instant.now().plusSeconds(600)).close());
    store.awaitReads(1);
    System.out.println("reading");
  }
}
