package dev.weir.database.activity;

import dev.weir.contracts.bill.BillLine;
import dev.weir.contracts.bill.MeteredWork;
import dev.weir.contracts.bill.Payer;
import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.caller.Caller;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects additions to the daily totals of the bill, and writes them. Not thread-safe. */
final class BillIncrements {
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);
  private static final String BUSY = "busy_micros";
  private static final CounterTable CLUSTERS =
      new CounterTable("cluster_usage", key(), List.of("pod_millis", "core_millis", BUSY));
  private static final CounterTable WORK =
      new CounterTable(
          "work_usage",
          key("workload", "team", "principal", "origin"),
          List.of("operations", BUSY));
  private static final CounterTable ROLES =
      new CounterTable("role_usage", key("role_id"), List.of(BUSY));

  private record Row(CounterTable table, List<Object> key) {}

  private final Map<Row, List<Long>> rows = new HashMap<>();

  private static List<String> key(String... more) {
    return Stream.concat(Stream.of("tenant", "used_day", "cluster_name"), Stream.of(more)).toList();
  }

  void addWork(MeteredWork work, Payer payer) {
    Caller caller = payer.caller();
    long end = work.end().toEpochMilli();
    SortedMap<Long, Long> days =
        splitByDay(end - work.busy().toMillis(), end, TimeUnit.MICROSECONDS.convert(work.busy()));
    days.forEach(
        (day, micros) -> {
          long operations = day.equals(days.firstKey()) ? 1 : 0;
          add(CLUSTERS, List.of(0L, 0L, micros), caller.tenant(), day, work.cluster());
          add(
              WORK,
              List.of(operations, micros),
              caller.tenant(),
              day,
              work.cluster(),
              work.workload().name(),
              payer.team(),
              caller.id(),
              work.origin().kind().name());
          for (String role : caller.roleRevisions().keySet()) {
            add(ROLES, List.of(micros), caller.tenant(), day, work.cluster(), role);
          }
        });
  }

  void addPodTime(
      String tenant,
      String cluster,
      long fromMillis,
      long toMillis,
      long podMillis,
      long coreMillis) {
    Map<Long, Long> cores = splitByDay(fromMillis, toMillis, coreMillis);
    splitByDay(fromMillis, toMillis, podMillis)
        .forEach(
            (day, millis) -> {
              add(CLUSTERS, List.of(millis, cores.get(day), 0L), tenant, day, cluster);
              add(
                  WORK,
                  List.of(0L, 0L),
                  tenant,
                  day,
                  cluster,
                  Workload.UNUSED.name(),
                  BillLine.UNUSED,
                  "",
                  BillLine.UNUSED);
            });
  }

  /** Spreads a total evenly over a period. The parts add up to it exactly. */
  private static SortedMap<Long, Long> splitByDay(long fromMillis, long toMillis, long total) {
    SortedMap<Long, Long> parts = new TreeMap<>();
    long assigned = 0;
    long day = fromMillis / DAY_MILLIS;
    while ((day + 1) * DAY_MILLIS < toMillis) {
      long due =
          Math.round(
              (double) total * ((day + 1) * DAY_MILLIS - fromMillis) / (toMillis - fromMillis));
      parts.put(day++, due - assigned);
      assigned = due;
    }
    parts.put(day, total - assigned);
    return parts;
  }

  private void add(CounterTable table, List<Long> increments, Object... key) {
    rows.merge(
        new Row(table, List.of(key)),
        increments,
        (one, other) ->
            IntStream.range(0, one.size()).mapToObj(i -> one.get(i) + other.get(i)).toList());
  }

  /** Locks the rows in a fixed order, so that processes cannot deadlock. */
  void write(Connection connection) throws SQLException {
    for (Row row :
        rows.keySet().stream()
            .sorted(Comparator.comparing(each -> each.table().name() + each.key()))
            .toList()) {
      row.table().add(connection, row.key(), rows.get(row));
    }
  }

  /** Deletes the totals that are older than the retention period, and returns their number. */
  static int prune(Connection connection) throws SQLException {
    long oldest = JdbcStatements.now(connection) / DAY_MILLIS - UsageRepository.RETENTION_DAYS;
    int deleted =
        JdbcStatements.update(connection, "DELETE FROM usage_writer WHERE used_day < ?", oldest);
    for (CounterTable table : List.of(CLUSTERS, ROLES, WORK)) {
      deleted +=
          JdbcStatements.update(
              connection, "DELETE FROM " + table.name() + " WHERE used_day < ?", oldest);
    }
    return deleted;
  }
}
