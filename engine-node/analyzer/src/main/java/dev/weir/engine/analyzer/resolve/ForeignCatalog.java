package dev.weir.engine.analyzer.resolve;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Optional;
import org.apache.iceberg.view.ViewMetadata;

/** Loads the tables of connections whose files Weir reads in place. Thread-safe. */
@FunctionalInterface
public interface ForeignCatalog {

  /** The catalog of a resolver that has no access to connections. */
  ForeignCatalog NONE =
      (name, entry, pinned) -> {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "the foreign table " + name + " cannot be read here",
            "Use a native cluster.");
      };

  /**
   * Returns one state of a table.
   *
   * @param entry the view that represents the table in Weir's catalog
   * @param pinned the {@link ForeignTable#state} that a gateway selected; empty for the present
   *     state
   */
  ForeignTable load(RelationName name, ViewMetadata entry, ByteString pinned);

  /** Returns a state with the given {@link ForeignTable#snapshotId}, if it is still available. */
  default Optional<ForeignTable> findSnapshot(
      RelationName name, ViewMetadata entry, long snapshotId) {
    return Optional.of(load(name, entry, ByteString.EMPTY))
        .filter(table -> table.snapshotId() == snapshotId);
  }
}
