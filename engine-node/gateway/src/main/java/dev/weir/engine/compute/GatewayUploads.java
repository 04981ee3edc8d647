package dev.weir.engine.compute;

import com.google.protobuf.ByteString;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.engine.v1.GatewayRequest;
import dev.weir.contracts.engine.v1.ReadUpload;
import dev.weir.contracts.engine.v1.UploadedFile;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.write.table.SqlFailures;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A compute node's copies of the uploads that one write reads, deleted on close. The node requests
 * one piece at a time, so neither process buffers more than that. Not thread-safe.
 */
final class GatewayUploads implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayUploads.class);

  private final UploadDirectory directory;
  private final GatewayLink link;
  private final List<Upload> copies = new ArrayList<>();

  GatewayUploads(UploadDirectory directory, GatewayLink link) {
    this.directory = directory;
    this.link = link;
  }

  /**
   * Copies an upload, which keeps its reference.
   *
   * @throws WeirException DISK_FULL, CANCELLED
   */
  void fetch(UploadedFile file, Caller owner) {
    try {
      Upload copy = directory.receive(owner, file.getName(), file.getBytes(), new Content(file));
      copies.add(directory.rename(copy, file.getId()));
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    } catch (WeirException failure) {
      throw failure.code() == ErrorCode.DISK_FULL
          ? new WeirException(
              ErrorCode.DISK_FULL,
              "the compute node has no disk space for the file " + file.getName(),
              "Nothing was loaded. Raise spec.cache.size of the ComputeCluster, or split the load.",
              failure)
          : failure;
    }
  }

  @Override
  public void close() {
    for (Upload copy : copies) {
      try {
        directory.discard(copy);
      } catch (IOException failure) {
        LOG.warn("cannot delete the copy of an uploaded file: id=" + copy.id(), failure);
      }
    }
  }

  private final class Content extends InputStream {
    private final UploadedFile file;
    private long requested;
    private InputStream chunk = InputStream.nullInputStream();

    Content(UploadedFile file) {
      this.file = file;
    }

    @Override
    public int read() throws IOException {
      return remaining().read();
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      return remaining().read(to, offset, length);
    }

    private InputStream remaining() throws IOException {
      if (chunk.available() == 0 && requested < file.getBytes()) {
        ReadUpload.Builder next = ReadUpload.newBuilder().setId(file.getId()).setOffset(requested);
        ByteString bytes = link.call(GatewayRequest.newBuilder().setReadUpload(next)).getChunk();
        requested += bytes.size();
        chunk = bytes.newInput();
      }
      return chunk;
    }
  }
}
