package dev.weir.engine.write.staging;

import dev.weir.contracts.files.FileTrees;
import dev.weir.engine.write.table.SqlFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The staging directory of one statement. It holds the statement's temporary files, and a journal
 * of the files that the statement has put in the object store but not yet committed. Thread-safe.
 */
public final class StagedWork implements AutoCloseable {
  public static final String JOURNAL = "journal";
  static final String UNDECIDED = "undecided";

  private final Path folder;
  private final AtomicInteger next = new AtomicInteger();

  public StagedWork(Path folder) {
    this.folder = folder;
  }

  /** Returns an unused path in the directory. */
  public Path newPath(String name) {
    return folder.resolve(name + "-" + next.incrementAndGet());
  }

  /**
   * Makes a local file readable by DuckDB, which cannot access arbitrary directories. The file is
   * linked into this directory under its own name, or copied if it is on another file system.
   */
  public Path include(Path file) throws IOException {
    Path included = Files.createDirectory(newPath("input")).resolve(file.getFileName());
    try {
      return Files.createLink(included, file);
    } catch (FileSystemException | UnsupportedOperationException notLinkable) {
      return Files.copy(file, included);
    }
  }

  /** Returns a second path with the content of a file, which survives moving or deleting it. */
  public Path retain(Path file) {
    Path link = newPath("retained");
    try {
      try {
        return Files.createLink(link, file);
      } catch (UnsupportedOperationException | FileSystemException noHardLinks) {
        return Files.copy(file, link);
      }
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  /**
   * Records object keys in the journal before the objects are created, so that they can be cleaned
   * up after a crash. The record is durable when this method returns.
   */
  public void journal(List<String> keys) throws IOException {
    Path journal = folder.resolve(JOURNAL);
    try (FileChannel channel =
        FileChannel.open(
            journal,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.APPEND)) {
      String lines = String.join("\n", keys) + "\n";
      channel.write(StandardCharsets.UTF_8.encode(lines));
      channel.force(true);
    }
  }

  /**
   * Returns the object keys in the journal of a statement's staging directory. Journals written by
   * older Weir versions contain full locations instead of keys.
   */
  public static List<String> readJournal(Path folder) throws IOException {
    Path journal = folder.resolve(JOURNAL);
    return Files.exists(journal) ? Files.readAllLines(journal) : List.of();
  }

  /**
   * Prevents the journal of uncommitted files from being deleted on close. Used when the outcome of
   * the commit is unknown, so that the next server start can remove the files if they were not
   * committed.
   */
  public void retainJournal() throws IOException {
    Files.writeString(folder.resolve(UNDECIDED), "");
  }

  @Override
  public void close() {
    try {
      if (!Files.exists(folder.resolve(UNDECIDED))) {
        FileTrees.delete(folder);
        return;
      }
      // Only the journal is needed later, and the other files may be as large as the write.
      for (Path file : FileTrees.list(folder)) {
        if (!Set.of(JOURNAL, UNDECIDED).contains(file.getFileName().toString())) {
          FileTrees.delete(file);
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
