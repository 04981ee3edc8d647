package dev.weir.operator.content;

import dev.weir.apply.LoadFileFetcher;
import dev.weir.apply.npm.FetchedFile;
import dev.weir.apply.npm.NpmRegistry;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.table.LoadLocation;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the source files of Tables for an operator in a cluster, where only npm sources can be
 * downloaded. Thread-safe.
 */
public final class ClusterLoadFiles implements LoadFileFetcher {
  private final @Nullable NpmRegistry npm;

  /**
   * @param npm the npm registry; null if none is configured
   */
  public ClusterLoadFiles(@Nullable NpmRegistry npm) {
    this.npm = npm;
  }

  @Override
  public FetchedFile fetch(
      LoadLocation.External location, String source, @Nullable String resourceFile) {
    return switch (location) {
      case LoadLocation.NpmFile file -> new FetchedFile(registry(source).fetch(file), true);
      case LoadLocation.LocalFile file ->
          throw new WeirException(
              ErrorCode.STATEMENT_NOT_SUPPORTED,
              "The source " + source + " is a local file, which the operator cannot read.",
              "Upload the file to the warehouse's bucket and use bucket:KEY, or load it"
                  + " with ./weir load.");
    };
  }

  private NpmRegistry registry(String source) {
    if (npm == null) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "The source "
              + source
              + " is in an npm registry, but the operator has no registry configured.",
          "Set npmRegistry in the operator's Helm values, or load the file with ./weir " + "load.");
    }
    return npm;
  }
}
