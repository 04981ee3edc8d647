package dev.weir.client;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** The body of a request to the REST API. */
sealed interface RequestBody {
  String contentType();

  /** A document in memory. */
  record Text(String contentType, String text) implements RequestBody {}

  /** Binary content in memory. */
  record Bytes(String contentType, ByteBuffer content) implements RequestBody {}

  /** The raw content of a file. */
  record File(Path path) implements RequestBody {
    @Override
    public String contentType() {
      return "application/octet-stream";
    }
  }

  /** Files as one tar archive, which is written while it is sent. */
  record Tar(List<Path> files) implements RequestBody {
    @Override
    public String contentType() {
      return "application/x-tar";
    }

    /**
     * Writes the tar archive. Closes {@code out} only on success, because the server would treat a
     * closed stream as a complete request.
     */
    void writeTo(OutputStream out) throws IOException {
      TarArchiveOutputStream tar = new TarArchiveOutputStream(out, "UTF-8");
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
      for (Path file : files) {
        TarArchiveEntry entry = new TarArchiveEntry(file.toString(), true);
        entry.setSize(Files.size(file));
        tar.putArchiveEntry(entry);
        Files.copy(file, tar);
        tar.closeArchiveEntry();
      }
      tar.close();
    }
  }
}
