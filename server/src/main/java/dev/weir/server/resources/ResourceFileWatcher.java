package dev.weir.server.resources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports resource files that are created, changed or deleted under the paths passed to {@code
 * ./weir up -f}. Polls modification times and sizes once a second, which works on every file
 * system, handles editors that replace files, and is cheap for a small number of files.
 */
public final class ResourceFileWatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceFileWatcher.class);
  private static final long PERIOD_MILLIS = 1_000;
  private static final int FILES_MAX = 10_000;

  private final List<Path> paths;
  private final Consumer<List<Change>> listener;
  private final Map<Path, Fingerprint> seen = new HashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("folder-watch").factory());

  /** The attributes by which a change to a file is detected. */
  private record Fingerprint(long modifiedMillis, long size) {}

  /**
   * A change to a file.
   *
   * @param file the absolute path
   * @param deleted whether the file was deleted
   */
  public record Change(Path file, boolean deleted) {}

  /**
   * @param paths the files and directories to watch; directories are not searched recursively
   * @param listener called from one thread at a time, with the changes of one scan; its exceptions
   *     are logged
   */
  public ResourceFileWatcher(List<Path> paths, Consumer<List<Change>> listener) {
    this.paths = List.copyOf(paths);
    this.listener = listener;
  }

  /** Reports all existing files on the calling thread, then continues to poll in the background. */
  public void start() {
    poll();
    timer.scheduleWithFixedDelay(this::poll, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Returns whether {@code file} is a watched path or a direct child of a watched path. The file
   * need not exist.
   */
  public boolean covers(Path file) {
    return paths.stream()
        .map(path -> path.toAbsolutePath().normalize())
        .anyMatch(path -> path.equals(file) || path.equals(file.getParent()));
  }

  private void poll() {
    try {
      Map<Path, Fingerprint> now = scan();
      List<Change> changes = new ArrayList<>();
      for (Path file : new ArrayList<>(seen.keySet())) {
        if (!now.containsKey(file)) {
          seen.remove(file);
          changes.add(new Change(file, true));
        }
      }
      now.entrySet().stream()
          .sorted(Map.Entry.comparingByKey())
          .filter(entry -> !entry.getValue().equals(seen.put(entry.getKey(), entry.getValue())))
          .forEach(entry -> changes.add(new Change(entry.getKey(), false)));
      listener.accept(changes);
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot scan {} for changed resource files", paths, e);
    }
  }

  private Map<Path, Fingerprint> scan() throws IOException {
    Map<Path, Fingerprint> found = new HashMap<>();
    for (Path path : paths) {
      if (Files.isRegularFile(path)) {
        add(found, path);
      } else if (Files.isDirectory(path)) {
        try (Stream<Path> entries = Files.list(path)) {
          for (Path file :
              entries.limit(FILES_MAX).filter(ResourceFileWatcher::isResourceFile).toList()) {
            add(found, file);
          }
        }
      }
    }
    return found;
  }

  private static void add(Map<Path, Fingerprint> found, Path file) throws IOException {
    found.put(
        file.toAbsolutePath().normalize(),
        new Fingerprint(Files.getLastModifiedTime(file).toMillis(), Files.size(file)));
  }

  private static boolean isResourceFile(Path file) {
    return Files.isRegularFile(file) && file.getFileName().toString().matches(".+\\.(ya?ml|json)");
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
