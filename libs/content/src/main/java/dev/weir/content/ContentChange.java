package dev.weir.content;

import dev.weir.contracts.query.Caller;
import dev.weir.database.StoredBeside;
import java.util.List;
import java.util.OptionalLong;

/**
 * The circumstances of a write of a dashboard, notebook or report.
 *
 * @param seen the version that the caller has read; empty: any
 * @param beside stored in the same transaction when another version is replaced
 * @param authorIds the users who made the change, which the caller may only be saving for them
 */
public record ContentChange(OptionalLong seen, StoredBeside beside, List<String> authorIds) {
  /** A change that the caller made. */
  public static ContentChange by(Caller caller, OptionalLong seen, StoredBeside beside) {
    return new ContentChange(seen, beside, List.of(caller.id()));
  }
}
