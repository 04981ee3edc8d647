package dev.weir.apply;

import dev.weir.apply.npm.FetchedFile;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.table.LoadLocation;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the files that Table resources reference to the local disk, so that they can be uploaded.
 * Thread-safe.
 */
public interface LoadFileFetcher {

  /**
   * Fetches a file.
   *
   * @param location the parsed location
   * @param source the location as written in the Table
   * @param resourceFile the file that defines the resource, against which relative paths are
   *     resolved; null if there is none
   * @throws WeirException BAD_INPUT_FILE if the file does not exist, STATEMENT_NOT_SUPPORTED if
   *     this process cannot read such a location, UNAVAILABLE for a transient failure
   */
  FetchedFile fetch(LoadLocation.External location, String source, @Nullable String resourceFile);
}
