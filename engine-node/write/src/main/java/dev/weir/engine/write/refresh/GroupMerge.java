package dev.weir.engine.write.refresh;

import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.refresh.IncrementalPlan;
import dev.weir.engine.analyzer.refresh.IncrementalPlan.Merge;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;

/** Combines the stored groups of an additive aggregate with the groups of new rows. Stateless. */
final class GroupMerge {
  private GroupMerge() {}

  /**
   * Writes the files that replace all rows of the scope's table.
   *
   * @param added the query's result for the new rows; at least one file
   */
  static List<WrittenFile> write(
      WriteScope scope, IncrementalPlan plan, List<WrittenFile> added, Progress progress)
      throws InterruptedException {
    Table table = scope.table();
    List<LiveFile> stored = scope.version(table.currentSnapshot(), Expressions.alwaysTrue()).all();
    if (stored.isEmpty()) {
      return added;
    }
    List<Types.NestedField> fields = table.schema().columns();
    List<String> aliases = new ArrayList<>();
    List<String> values = new ArrayList<>();
    Map<String, MappedSource.Column> columns = new LinkedHashMap<>();
    for (int i = 0; i < fields.size(); i++) {
      Merge merge = plan.merges().get(i);
      String alias = "c" + i;
      aliases.add(alias);
      values.add(merge == Merge.GROUP ? alias : merge + "(" + alias + ")");
      columns.put(
          fields.get(i).name(),
          new MappedSource.Column(alias, SqlTypeNames.of(fields.get(i).type())));
    }
    String names = SqlText.names(List.copyOf(columns.keySet()));
    String fresh = StoredFiles.writtenRelation(added.stream().map(WrittenFile::path).toList());
    TableWriter writer = scope.writer();
    return scope.read(
        stored,
        fields,
        (connection, rows) -> {
          String both =
              "SELECT %1$s FROM %2$s UNION ALL SELECT %1$s FROM %3$s"
                  .formatted(names, rows.relation(), fresh);
          String merged =
              "(SELECT %1$s FROM (%2$s) AS weir_groups(%3$s) GROUP BY ALL) AS weir_merged(%3$s)"
                  .formatted(String.join(", ", values), both, String.join(", ", aliases));
          MappedSource source =
              new MappedSource(
                  connection,
                  merged,
                  null,
                  columns,
                  false,
                  failure -> SqlFailures.of(failure, writer.config().stagingFolder()),
                  () -> {});
          return writer
              .stager()
              .write(source, TableLayout.of(table), scope.work(), scope.context(), progress);
        });
  }
}
