package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.source.PendingChanges;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.engine.stream.source.SourceContext;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** A target table with the position and layout that its last commit stored. Not thread-safe. */
final class ReplicaTable {
  private static final String POSITION = "position";
  private static final String LAYOUT = "layout";

  /** The position during a copy starts with this, and is unique so that it fences other copies. */
  private static final String COPYING = "copying ";

  private final SourceContext context;
  private final SourceTable source;
  private final TableIdentifier name;
  private final Table table;
  private Map<String, String> offsets;

  ReplicaTable(SourceContext context, SourceTable source, TableIdentifier name, Table table) {
    this.context = context;
    this.source = source;
    this.name = name;
    this.table = table;
    this.offsets = context.offsets(table);
  }

  SourceTable source() {
    return source;
  }

  TableIdentifier name() {
    return name;
  }

  /** Returns the table as it was when this object was created. */
  Table table() {
    return table;
  }

  String uuid() {
    return table.uuid().toString();
  }

  /**
   * Loads the table's current state.
   *
   * @throws WeirException TABLE_NOT_FOUND if it was dropped or replaced
   */
  Table reload() {
    return context
        .findTable(name)
        .filter(current -> current.uuid().equals(table.uuid()))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.TABLE_NOT_FOUND,
                    "the target table " + name + " was dropped or renamed",
                    "The Stream's next attempt creates the table again and copies all rows."));
  }

  /** Returns whether a copy has completed, which {@link #position} requires. */
  boolean isCopied() {
    return !offsets.getOrDefault(POSITION, COPYING).startsWith(COPYING);
  }

  ReplicaPosition position() {
    return ReplicaPosition.parse(offsets.get(POSITION));
  }

  Optional<ReplicaLayout> findLayout() {
    return Optional.ofNullable(offsets.get(LAYOUT)).map(ReplicaLayout::parse);
  }

  /**
   * Commits changes with their position.
   *
   * @param position null for an incomplete copy
   */
  void commit(PendingChanges changes, @Nullable ReplicaPosition position, ReplicaLayout layout)
      throws InterruptedException {
    String stored = position == null ? COPYING + UUID.randomUUID() : position.toString();
    offsets = changes.commit(offsets, Map.of(POSITION, stored, LAYOUT, layout.toJson()));
  }
}
