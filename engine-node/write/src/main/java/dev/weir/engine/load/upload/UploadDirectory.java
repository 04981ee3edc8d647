package dev.weir.engine.load.upload;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileSelection;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The directory where uploaded files wait to be loaded. {@code COPY t FROM 'upload:ID'} reads a
 * file, and only its uploader may do so. Leftover uploads are deleted at startup, so clients must
 * resend them after a crash. Thread-safe.
 */
public final class UploadDirectory {
  /** The prefix of an upload reference in {@code COPY … FROM}. */
  public static final String REFERENCE_PREFIX = "upload:";

  /** The default size limit of one file. */
  public static final long BYTES_MAX = 100L << 30;

  /** The default amount of disk space that uploads leave free. */
  public static final long DISK_RESERVE_BYTES = 512L << 20;

  private static final int BUFFER_BYTES = 1 << 20;
  private static final long SPACE_CHECK_BYTES = 64L << 20;
  private static final String SUFFIX = ".upload";

  private final Path directory;
  private final long bytesMax;
  private final long diskReserveBytes;
  private final Map<String, Upload> uploads = new ConcurrentHashMap<>();

  private UploadDirectory(Path directory, long bytesMax, long diskReserveBytes) {
    this.directory = directory;
    this.bytesMax = bytesMax;
    this.diskReserveBytes = diskReserveBytes;
  }

  /**
   * Creates {@code directory} if necessary and deletes leftover uploads.
   *
   * @param bytesMax the size limit of one file; a larger file fails with BAD_INPUT_FILE
   * @param diskReserveBytes the disk space to leave free; an upload that would use it fails with
   *     DISK_FULL
   */
  public static UploadDirectory open(Path directory, long bytesMax, long diskReserveBytes)
      throws IOException {
    Files.createDirectories(directory);
    try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
      for (Path file : leftovers) {
        Files.deleteIfExists(file);
      }
    }
    return new UploadDirectory(directory, bytesMax, diskReserveBytes);
  }

  /**
   * Stores {@code body} in a file. If the transfer fails, the file is deleted.
   *
   * @param fileName the client's name for the file
   * @param expectedBytes the declared size, used to fail early; -1 if unknown
   * @throws WeirException BAD_INPUT_FILE if the file is too large, DISK_FULL
   */
  public Upload receive(Caller owner, String fileName, long expectedBytes, InputStream body)
      throws IOException {
    requireSpace(Math.max(0, expectedBytes));
    return store(owner, fileName, file -> copy(body, file));
  }

  /**
   * Stores each file of a tar archive. If the transfer fails, all of them are deleted.
   *
   * @throws WeirException as for {@link #receive}; BAD_INPUT_FILE if the body is not an archive
   *     with at least one file
   */
  public List<Upload> receiveTar(Caller owner, InputStream body) throws IOException {
    List<Upload> received = new ArrayList<>();
    try {
      TarArchiveInputStream tar = new TarArchiveInputStream(body, "UTF-8");
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (!entry.isDirectory()) {
          FileSelection.requireFileCount(received.size() + 1);
          received.add(receive(owner, entry.getName(), entry.getSize(), tar));
        }
      }
      // Read the body to its end, past the archive's padding, so that a transfer that was cut off
      // between two files fails here instead of looking complete.
      body.transferTo(OutputStream.nullOutputStream());
      if (received.isEmpty()) {
        throw new IOException("the archive has no files");
      }
      return received;
    } catch (IOException | RuntimeException failure) {
      for (Upload upload : received) {
        discard(upload);
      }
      throw failure instanceof WeirException known
          ? known
          : new WeirException(
              ErrorCode.BAD_INPUT_FILE,
              "The request body is not a complete tar archive with at least one file.",
              "Nothing was loaded. Send an uncompressed archive: tar -cf - a.csv b.csv.",
              failure);
    }
  }

  /** Writes the uploaded content to a new file. */
  @FunctionalInterface
  public interface Content {
    void writeTo(Path file) throws IOException;
  }

  /**
   * Creates an upload from the file that {@code content} writes. If writing fails, the file is
   * deleted.
   *
   * @throws WeirException DISK_FULL if no more than the reserved disk space is free
   */
  public Upload store(Caller owner, String fileName, Content content) throws IOException {
    requireSpace(0);
    String id = UUID.randomUUID().toString();
    Path file = directory.resolve(id + SUFFIX);
    try {
      content.writeTo(file);
      Upload upload = new Upload(id, owner, fileName, file, Files.size(file));
      uploads.put(id, upload);
      return upload;
    } catch (IOException | RuntimeException failure) {
      Files.deleteIfExists(file);
      throw failure;
    }
  }

  /**
   * Resolves a file reference of a COPY statement.
   *
   * @param reference {@code upload:ID}; any other form returns empty
   * @return empty if the upload does not exist or belongs to another user
   */
  public Optional<Upload> find(String reference, Caller caller) {
    if (!reference.startsWith(REFERENCE_PREFIX)) {
      return Optional.empty();
    }
    return Optional.ofNullable(uploads.get(reference.substring(REFERENCE_PREFIX.length())))
        .filter(upload -> upload.owner().tenant().equals(caller.tenant()))
        .filter(upload -> upload.owner().id().equals(caller.id()));
  }

  /** Gives the copy of another process's upload the ID by which statements refer to it. */
  public Upload rename(Upload copy, String id) {
    Upload renamed = new Upload(id, copy.owner(), copy.fileName(), copy.file(), copy.bytes());
    uploads.remove(copy.id());
    uploads.put(id, renamed);
    return renamed;
  }

  /** Deletes an upload. Does nothing if it is already deleted. */
  public void discard(Upload upload) throws IOException {
    uploads.remove(upload.id(), upload);
    Files.deleteIfExists(upload.file());
  }

  private void copy(InputStream body, Path file) throws IOException {
    long bytes = 0;
    long checked = 0;
    byte[] buffer = new byte[BUFFER_BYTES];
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
      for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
        bytes += read;
        if (bytes - checked >= SPACE_CHECK_BYTES || bytes > bytesMax) {
          requireSize(bytes);
          requireSpace(0);
          checked = bytes;
        }
        out.write(buffer, 0, read);
      }
    }
  }

  private void requireSpace(long bytes) throws IOException {
    requireSize(bytes);
    long free = Files.getFileStore(directory).getUsableSpace();
    if (free - bytes < diskReserveBytes) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "There is not enough disk space for the file: " + free + " bytes are free.",
          "Free some space on the disk of the data directory, then upload the file again.");
    }
  }

  private void requireSize(long bytes) {
    if (bytes > bytesMax) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "The file is larger than " + bytesMax + " bytes.",
          "Split it and load the smaller files one after the other.");
    }
  }
}
