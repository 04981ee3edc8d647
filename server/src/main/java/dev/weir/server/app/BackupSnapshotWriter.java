package dev.weir.server.app;

import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SequenceWriter;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.backup.BackupSource;
import dev.weir.datadir.backup.BackupSource.NamedFile;
import dev.weir.meta.MetaNode;
import dev.weir.server.component.MetadataComponent;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Writes a point-in-time snapshot for a backup while the server keeps running; see {@link
 * BackupSource#snapshot}. The catalog is copied last, so that it contains every table that the
 * already copied dashboards read. Stateless.
 */
final class BackupSnapshotWriter {
  private static final int PAGE = 1_000;

  private BackupSnapshotWriter() {}

  static void write(StandaloneNode node, OutputStream out) throws IOException {
    DataDirectory folder = node.folder();
    try (ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Path file : List.of(folder.versionFile(), folder.tokenFile())) {
        add(folder, file, zip);
      }
      addBelow(folder, folder.resources(), zip);

      addDatabase(folder, node.metadata(), zip);
      MetaNode.CatalogBackup meta = node.metaNode().backUp();
      zip.putNextEntry(new ZipEntry(relative(folder, MetaNode.restoredStateFile(folder.meta()))));
      zip.write(meta.state());
      if (!meta.incomplete().isEmpty()) {
        zip.putNextEntry(new ZipEntry(BackupSource.INCOMPLETE));
        zip.write(JsonMappers.STRICT.writeValueAsBytes(meta.incomplete()));
      }
      zip.putNextEntry(new ZipEntry(BackupSource.TABLES));
      addTables(node.store(), meta, zip);
    }
  }

  private static void addBelow(DataDirectory folder, Path root, ZipOutputStream zip)
      throws IOException {
    if (!Files.isDirectory(root)) {
      return;
    }
    try (Stream<Path> files = Files.list(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        // Skip temporary files, whose names begin with a dot until they are renamed.
        if (!file.getFileName().toString().startsWith(".")) {
          add(folder, file, zip);
        }
      }
    }
  }

  private static void add(DataDirectory folder, Path file, ZipOutputStream zip) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      zip.putNextEntry(new ZipEntry(relative(folder, file)));
      in.transferTo(zip);
    } catch (NoSuchFileException removed) {
      // The file was deleted after the directory was listed, so leave it out of the backup.
      return;
    }
  }

  private static String relative(DataDirectory folder, Path file) {
    return folder.root().relativize(file).toString().replace('\\', '/');
  }

  private static void addDatabase(
      DataDirectory folder, MetadataComponent metadata, ZipOutputStream zip) throws IOException {
    Path copy = folder.scratch().resolve("backup-" + UUID.randomUUID() + ".zip");
    try {
      metadata.flush();
      metadata.database().backUp(copy);
      try (ZipInputStream database = new ZipInputStream(Files.newInputStream(copy))) {
        for (ZipEntry file = database.getNextEntry();
            file != null;
            file = database.getNextEntry()) {
          Path target = folder.database().resolve(Path.of(file.getName()).getFileName());
          zip.putNextEntry(new ZipEntry(relative(folder, target)));
          database.transferTo(zip);
        }
      }
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private static void addTables(ObjectStore store, MetaNode.CatalogBackup meta, OutputStream out)
      throws IOException {
    Map<String, ObjectInfo> present = new HashMap<>();
    String last = "";
    List<ObjectInfo> page;
    do {
      page = store.list(meta.folder() + "/", last, PAGE);
      page.forEach(object -> present.put(object.key(), object));
      last = page.isEmpty() ? last : page.getLast().key();
    } while (page.size() == PAGE);
    ObjectWriter lines =
        JsonMappers.STRICT
            .writerFor(NamedFile.class)
            .withRootValueSeparator("\n")
            .without(com.fasterxml.jackson.core.JsonGenerator.Feature.AUTO_CLOSE_TARGET);
    try (SequenceWriter each = lines.writeValues(out)) {
      for (String key : meta.keys()) {
        ObjectInfo object = present.get(key);
        each.write(
            object == null
                ? new NamedFile(key, -1, 0)
                : new NamedFile(key, object.size(), object.modifiedEpochMillis()));
      }
    }
  }
}
