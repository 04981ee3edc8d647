package dev.weir.content.dashboard;

import dev.weir.content.query.ModelRoles;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableRoles;
import dev.weir.contracts.query.FilterFindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the tables of a chart, with the choices that its author has about filters on them. */
public final class ChartJoins {
  private ChartJoins() {}

  /**
   * A table or view that a chart reads or, through its model, can read.
   *
   * @param table {@code namespace.table}
   * @param roles the names of its roles
   * @param hasEffect whether the effects Rows and Matches can be chosen; a model's own joins always
   *     restrict the rows
   * @param outerJoined whether a filter on it restricts the rows of an outer join by default
   * @param notices what the chart says under a filter on the table, until its author chooses
   */
  public record JoinedTable(
      String table,
      List<String> roles,
      boolean hasEffect,
      boolean outerJoined,
      List<String> notices) {}

  /**
   * Lists the tables of a chart.
   *
   * @param described the gateway's description of the chart's statement
   * @param sql the chart's own SQL; null for a structured query
   * @param sources the source of a structured query, or the models that the SQL reads
   */
  public static List<JoinedTable> list(
      List<TableRoles> described, @Nullable String sql, List<QuerySource> sources) {
    Map<String, JoinedTable> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (TableRoles table : described) {
      List<FilterFinding> findings = new ArrayList<>(table.findings());
      if (sql != null && CompiledPeriods.hasPeriods(sql)) {
        findings.add(new FilterFinding("", table.table(), FilterFinding.Topic.FIXED_PERIODS));
      }
      boolean outerJoined =
          new FilterFindings(findings).has("", table.table(), FilterFinding.Topic.REWRITTEN);
      tables.put(
          table.table(),
          new JoinedTable(table.table(), table.roles(), true, outerJoined, notices(findings)));
    }
    for (QuerySource source : sources) {
      for (TableName table : ModelRoles.listTables(source)) {
        ModelRoles roles = new ModelRoles(source, table);
        JoinedTable modeled =
            new JoinedTable(
                table.text(),
                roles.names(),
                roles.isBehindView(),
                false,
                notices(roles.choose(FilterReach.of("")).findings()));
        tables.merge(table.text(), modeled, (own, next) -> sql == null ? next : merge(own, next));
      }
    }
    return List.copyOf(tables.values());
  }

  private static JoinedTable merge(JoinedTable own, JoinedTable modeled) {
    return new JoinedTable(
        own.table(),
        Stream.concat(own.roles().stream(), modeled.roles().stream()).distinct().toList(),
        own.hasEffect(),
        own.outerJoined(),
        own.notices().isEmpty() ? modeled.notices() : own.notices());
  }

  private static List<String> notices(List<FilterFinding> findings) {
    return findings.stream().flatMap(finding -> finding.notice().stream()).toList();
  }
}
