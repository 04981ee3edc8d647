package dev.weir.server.resources;

import dev.weir.crds.WeirResource;
import dev.weir.crds.yaml.ParsedResource;
import dev.weir.crds.yaml.ResourceParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the watched files, and prunes the resources that they no longer define. Thread-safe. */
final class WatchedFiles {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedFiles.class);

  private final StandaloneResources resources;
  private final Map<Path, Map<ResourceKey, WeirResource<?, ?>>> valid = new TreeMap<>();
  private final Set<Path> invalid = new TreeSet<>();

  /** The changed or deleted files that may still be the source of a resource to prune. */
  private final Set<Path> unpruned = new TreeSet<>();

  WatchedFiles(StandaloneResources resources) {
    this.resources = resources;
  }

  /** Applies before it prunes, so that a resource that is moved or renamed keeps its object. */
  synchronized void update(List<ResourceFileWatcher.Change> changes) {
    if (changes.isEmpty()) {
      return;
    }
    changes.forEach(this::load);
    unpruned.removeIf(file -> invalid.contains(file) || pruneAllFrom(file));
  }

  private void load(ResourceFileWatcher.Change change) {
    Path file = change.file();
    valid.remove(file);
    invalid.remove(file);
    unpruned.add(file);
    try {
      if (!change.deleted()) {
        valid.put(file, apply(file));
      }
    } catch (IOException e) {
      invalid.add(file);
      LOG.warn("cannot read the resource file {}", file, e);
    } catch (RuntimeException e) {
      invalid.add(file);
      LOG.warn("cannot apply {}: {}", file, e.getMessage());
    }
  }

  private Map<ResourceKey, WeirResource<?, ?>> apply(Path file) throws IOException {
    Map<ResourceKey, WeirResource<?, ?>> defined = new HashMap<>();
    for (ParsedResource parsed :
        ResourceParser.parse(file.getFileName().toString(), Files.readString(file))) {
      defined.put(apply(parsed.resource(), file), parsed.resource());
    }
    return defined;
  }

  private ResourceKey apply(WeirResource<?, ?> resource, Path file) {
    StandaloneResources.Applied applied = resources.apply(resource, file.toString());
    if (applied.outcome() != ResourceStore.Outcome.unchanged) {
      LOG.info("resource {} {}; applied from {}", applied.key(), applied.outcome(), file);
      applied.warnings().forEach(warning -> LOG.warn("{} {}", applied.key(), warning));
    }
    return applied.key();
  }

  /** Returns false if a prune must be tried again after the next change. */
  private boolean pruneAllFrom(Path source) {
    Set<ResourceKey> retained = valid.getOrDefault(source, Map.of()).keySet();
    boolean done = true;
    for (StoredResource resource : resources.list()) {
      if (source.toString().equals(resource.source()) && !retained.contains(resource.key())) {
        try {
          done &= prune(resource.key(), source);
        } catch (RuntimeException e) {
          done = false;
          LOG.warn("cannot apply {}: {}", source, e.getMessage());
        }
      }
    }
    return done;
  }

  private boolean prune(ResourceKey key, Path source) {
    for (var other : valid.entrySet()) {
      WeirResource<?, ?> copy = other.getValue().get(key);
      if (copy != null) {
        apply(copy, other.getKey());
        return true;
      }
    }
    Optional<Path> target = invalid.stream().filter(file -> mayDefine(file, key)).findFirst();
    if (target.isPresent()) {
      LOG.warn("{} is retained until the invalid file {} is fixed or removed", key, target.get());
      return false;
    }
    LOG.info("{}, because {} no longer defines the resource", resources.delete(key), source);
    return true;
  }

  /**
   * An unrelated file, such as JSON data, must not retain a removed role forever. The kind counts
   * too, because a resource can be renamed as it moves.
   */
  private static boolean mayDefine(Path file, ResourceKey key) {
    try {
      String text = Files.readString(file);
      return text.contains(key.kind()) || text.contains(key.name());
    } catch (IOException unreadable) {
      return true;
    }
  }
}
