package dev.weir.server.resources;

import dev.weir.contracts.task.PeriodicTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reports resource files that are created, changed or deleted under the paths passed to {@code
 * ./weir up -f}. Polls modification times and sizes once a second, which works on every file
 * system, handles editors that replace files, and is cheap for a small number of files.
 */
public final class ResourceFileWatcher implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int FILES_MAX = 10_000;

  private final List<Path> paths;
  private final Consumer<List<Change>> listener;
  private final Map<Path, Fingerprint> seen = new HashMap<>();
  private final PeriodicTask polls = PeriodicTask.every("folder-watch", POLL_INTERVAL, this::poll);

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
    polls.startAfter(polls.runOnce());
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

  private void poll() throws IOException {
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
    polls.close();
  }
}
