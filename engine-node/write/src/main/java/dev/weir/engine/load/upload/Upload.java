package dev.weir.engine.load.upload;

import dev.weir.contracts.caller.Caller;
import java.nio.file.Path;

/**
 * An uploaded file that is waiting to be loaded.
 *
 * @param id an unguessable ID
 * @param owner the caller who uploaded the file, and the only one who may load it
 * @param fileName the client's name for the file, used in messages; never a local path
 * @param file the local path
 * @param bytes the file size
 */
public record Upload(String id, Caller owner, String fileName, Path file, long bytes) {

  /** Returns the reference used in {@code COPY … FROM}. */
  public String reference() {
    return UploadDirectory.REFERENCE_PREFIX + id;
  }
}
