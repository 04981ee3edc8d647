package dev.weir.engine.stream.postgres;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A source table as PostgreSQL's catalog describes it. Logical decoding does not report DDL, so
 * definitions are compared to detect rows that changed without a change record. Stored as JSON.
 *
 * @param fileNode the table's file, which TRUNCATE and every rewrite replace
 * @param partitionFileNodes the file of each leaf partition by its OID
 * @param publications changes whenever the table is removed from or added to a publication
 * @param lastColumnNumber the highest column number ever assigned
 * @param columnsVersion changes with every statement that alters a column
 * @param columns the published columns, in table order
 * @param key the numbers of the columns that identify a row; empty if the table has no key
 * @param generatedColumns the names of the generated columns, which are not published
 * @param problem why the table cannot be published safely; null if it can
 */
record TableDefinition(
    long oid,
    boolean partitioned,
    long fileNode,
    Map<Long, Long> partitionFileNodes,
    String publications,
    int lastColumnNumber,
    String columnsVersion,
    List<Column> columns,
    List<Integer> key,
    List<String> generatedColumns,
    @Nullable String problem) {

  /**
   * A column of the table.
   *
   * @param number the position at which the column was created; never reused
   * @param backfilled whether rows that are older than the column read its default
   */
  record Column(int number, String name, int typeOid, int typeModifier, boolean backfilled) {
    /** Returns whether a row's value in both columns has the same meaning. */
    boolean isSameAs(Column other) {
      return number == other.number
          && name.equals(other.name)
          && typeOid == other.typeOid
          && typeModifier == other.typeModifier;
    }
  }

  boolean isKey(Column column) {
    return key.contains(column.number());
  }

  /**
   * Returns why the change records do not suffice to follow the table from an earlier definition to
   * this one, if they do not. New partitions are not considered.
   */
  Optional<String> findCopyReason(TableDefinition earlier) {
    if (oid != earlier.oid) {
      return Optional.of("it was replaced by another table");
    }
    if (!key.equals(earlier.key)) {
      return Optional.of("its key changed");
    }
    if (!publications.equals(earlier.publications)) {
      return Optional.of("its publication changed");
    }
    if (!partitionFileNodes.entrySet().containsAll(earlier.partitionFileNodes.entrySet())) {
      return Optional.of("a partition was removed, truncated or rewritten");
    }
    for (int i = 0; i < earlier.columns.size(); i++) {
      if (i >= columns.size() || !columns.get(i).isSameAs(earlier.columns.get(i))) {
        return Optional.of(
            "its column " + earlier.columns.get(i).name() + " was dropped, renamed or retyped");
      }
    }
    for (Column added : columns.subList(earlier.columns.size(), columns.size())) {
      // A column with an old number was a generated column until now.
      if (added.backfilled() || added.number() <= earlier.lastColumnNumber) {
        return Optional.of("its column " + added.name() + " was added with values");
      }
    }
    if (lastColumnNumber - earlier.lastColumnNumber != columns.size() - earlier.columns.size()) {
      return Optional.of("a column was added that is generated or was dropped again");
    }
    // A new file alone is the result of TRUNCATE, which is decoded, or of VACUUM FULL or CLUSTER.
    if (fileNode != earlier.fileNode && !columnsVersion.equals(earlier.columnsVersion)) {
      return Optional.of("ALTER TABLE rewrote it");
    }
    return Optional.empty();
  }
}
