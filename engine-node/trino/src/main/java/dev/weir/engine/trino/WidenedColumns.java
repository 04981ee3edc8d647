package dev.weir.engine.trino;

import dev.weir.contracts.trino.TrinoProperties;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.util.Map;
import java.util.TreeMap;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Type.TypeID;

/**
 * Turns off the Parquet pruning that Trino 476 gets wrong in files that were written before a
 * column was widened (trino#30545). Decimals are not affected, because their scale cannot change.
 * Stateless.
 */
final class WidenedColumns {
  private WidenedColumns() {}

  /** Returns the session properties for a query, by qualified name. */
  static Map<String, String> sessionProperties(Resolution resolution) {
    Map<String, String> properties = new TreeMap<>();
    for (ResolvedTable table : resolution.tables()) {
      if (wasWidened(table, TypeID.INTEGER)) {
        // Trino would look up a 64-bit value among hashes of 32-bit values, and skip matching rows.
        properties.put(TrinoProperties.CATALOG_NAME + ".parquet_use_bloom_filter", "false");
      }
      if (wasWidened(table, TypeID.FLOAT)) {
        properties.put(TrinoProperties.CATALOG_NAME + ".parquet_ignore_statistics", "true");
      }
    }
    return properties;
  }

  private static boolean wasWidened(ResolvedTable table, TypeID from) {
    for (Schema earlier : table.metadata().schemas()) {
      for (int id : earlier.idToName().keySet()) {
        Type now = table.schema().findType(id);
        if (earlier.findType(id).typeId() == from && now != null && now.typeId() != from) {
          return true;
        }
      }
    }
    return false;
  }
}
