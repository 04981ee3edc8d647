package dev.weir.engine.trino.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.LocationGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;

/**
 * Applies the {@link LocationGuard} before Trino reads a snapshot, because Trino reads any file
 * that a manifest names, including those of tables that the caller may not read. Manifests are
 * immutable, so each is read once. Thread-safe.
 */
final class ForeignFileCheck {
  private static final int CACHED_MAX = 50_000;

  private final FileIO io;
  private final Cache<Checked, Boolean> checked =
      Caffeine.newBuilder().maximumSize(CACHED_MAX).build();

  /** A manifest or manifest list that references only files in a table's location. */
  private record Checked(String tableLocation, String file) {}

  ForeignFileCheck(FileIO io) {
    this.io = io;
  }

  /**
   * Checks the resolved snapshot of a table.
   *
   * @throws dev.weir.contracts.error.WeirException PERMISSION_DENIED
   */
  void require(ResolvedTable table) {
    Snapshot snapshot = table.snapshot();
    if (snapshot == null) {
      return;
    }
    LocationGuard guard = new LocationGuard(table.name().toString(), table.metadata().location());
    String list = snapshot.manifestListLocation();
    if (list != null && checked.getIfPresent(new Checked(guard.location(), list)) != null) {
      return;
    }
    try {
      guard.requireManifests(snapshot, io);
      for (ManifestFile manifest : snapshot.allManifests(io)) {
        Checked key = new Checked(guard.location(), manifest.path());
        if (checked.getIfPresent(key) == null) {
          requireEntries(guard, manifest, table.metadata().specsById());
          checked.put(key, true);
        }
      }
    } catch (UncheckedIOException | NotFoundException e) {
      throw StorageFailures.ofUnreadable("a manifest of " + table.name(), e);
    }
    if (list != null) {
      checked.put(new Checked(guard.location(), list), true);
    }
  }

  private void requireEntries(
      LocationGuard guard, ManifestFile manifest, Map<Integer, PartitionSpec> specs) {
    try (ManifestReader<?> files =
        manifest.content() == ManifestContent.DATA
            ? ManifestFiles.read(manifest, io, specs)
            : ManifestFiles.readDeleteManifest(manifest, io, specs)) {
      files.select(List.of("file_path")).forEach(file -> guard.require(file.location()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
