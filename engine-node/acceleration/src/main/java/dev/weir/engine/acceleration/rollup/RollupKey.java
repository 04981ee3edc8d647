package dev.weir.engine.acceleration.rollup;

import dev.weir.contracts.hash.Sha256;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.rollup.RollupShape;
import dev.weir.engine.execution.statement.RollupStatement;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.TableProperties;

/**
 * Identifies a rollup across the commits to its fact table.
 *
 * @param inputs a digest of everything else that determines the partial aggregates of a data file,
 *     apart from the file and its deletes
 */
record RollupKey(RollupShape shape, String inputs) {
  /**
   * Returns the digest of the session's settings, the schemas, the policies, and the snapshots of
   * all other tables.
   */
  static String inputsOf(RollupShape shape, RollupStatement statement) {
    return digest(shape, statement, true);
  }

  /** Returns a key that no change of any table's rows affects. */
  static RollupKey withoutSnapshots(RollupShape shape, RollupStatement statement) {
    return new RollupKey(shape, digest(shape, statement, false));
  }

  private static String digest(RollupShape shape, RollupStatement statement, boolean snapshots) {
    List<RelationKey> joined = shape.relations();
    Set<String> relations = new TreeSet<>();
    statement
        .resolution()
        .relations()
        .forEach(
            (key, relation) -> {
              if (key.isPolicySource() || joined.contains(key)) {
                String version =
                    relation instanceof ResolvedTable table
                            && (!snapshots || key.equals(shape.fact()))
                        ? layoutOf(table)
                        : relation.version();
                // The hash covers the values of current_user and of the user's attributes.
                relations.add(key + "=" + version + "#" + relation.policy().getHash());
              }
            });
    return Sha256.hex(statement.settings() + "\n" + String.join("\n", relations));
  }

  /** Returns a version of a table that changes only if a data file would yield other values. */
  static String layoutOf(ResolvedTable table) {
    return new ResolvedTable(
                table.name(), table.policy(), table.pin(), table.metadata(), table.schema(), null)
            .version()
        + table.types().properties()
        + table.metadata().property(TableProperties.DEFAULT_NAME_MAPPING, "");
  }
}
