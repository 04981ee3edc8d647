package dev.weir.engine.load;

import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the file references of a COPY statement to local files, which are valid until this
 * object is closed. Not thread-safe.
 */
public final class CopyFiles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CopyFiles.class);

  private final UploadDirectory uploads;
  private final BucketObjects bucket;
  private final List<Path> importFolders;
  private final List<Upload> fetched = new ArrayList<>();

  public CopyFiles(UploadDirectory uploads, BucketObjects bucket, List<Path> importFolders) {
    this.uploads = uploads;
    this.bucket = bucket;
    this.importFolders = importFolders;
  }

  public List<LoadFile> open(List<String> references, QueryContext context)
      throws InterruptedException {
    UploadDirectory.requireFileCount(references.size());
    boolean several = references.size() > 1;
    List<LoadFile> files = new ArrayList<>();
    for (String reference : references) {
      Optional<Upload> upload = uploads.find(reference, context.caller());
      if (upload.isPresent()) {
        files.add(LoadFile.of(upload.get().file(), upload.get().fileName(), several));
      } else if (reference.startsWith(BucketObjects.REFERENCE_PREFIX)) {
        files.add(LoadFile.of(bucket.open(reference, context, fetched), reference, several));
      } else {
        Path file = ImportDirectories.require(importFolders, reference, context.caller());
        files.add(LoadFile.of(file, several ? reference : file.getFileName().toString(), several));
      }
    }
    return files;
  }

  @Override
  public void close() {
    for (Upload copy : fetched) {
      try {
        uploads.discard(copy);
      } catch (IOException failure) {
        LOG.warn("cannot delete the local copy of an object after COPY: id=" + copy.id(), failure);
      }
    }
  }
}
