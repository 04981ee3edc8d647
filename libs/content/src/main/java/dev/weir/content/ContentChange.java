package dev.weir.content;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.jdbc.AdditionalWrite;
import java.util.List;
import java.util.OptionalLong;

/**
 * The options for writing a dashboard, notebook or report.
 *
 * @param expectedVersion the expected current version; empty to overwrite any version
 * @param beside additional data to store in the same transaction when a version is replaced
 * @param authorIds the users who made the change; the caller may merely be saving on their behalf
 */
public record ContentChange(
    OptionalLong expectedVersion, AdditionalWrite beside, List<String> authorIds) {
  /** Creates a change whose only author is the caller. */
  public static ContentChange by(
      Caller caller, OptionalLong expectedVersion, AdditionalWrite beside) {
    return new ContentChange(expectedVersion, beside, List.of(caller.id()));
  }
}
