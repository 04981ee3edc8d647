package dev.weir.database.activity;

import dev.weir.contracts.bill.BillLine;
import dev.weir.contracts.bill.BillMeasures;
import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.caller.Ids;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.PriceRepository.StoredPrice;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Shares out each day of a cluster's pod time in proportion to the slot time of that day's work.
 * Shares are computed by the reading statement, so they add up to the pod time even if work is
 * recorded late. Thread-safe.
 */
public final class BillRepository {
  private static final double MILLIS_PER_SECOND = 1e3;
  private static final double MICROS_PER_SECOND = 1e6;
  private static final double SECONDS_PER_HOUR = 3600;
  private static final String SHARE = "c.pod_millis, c.core_millis, c.busy_micros, w.busy_micros";
  private static final String JOIN =
      " JOIN cluster_usage c ON c.tenant = w.tenant AND c.used_day = w.used_day AND c.cluster_name = w.cluster_name";

  private final MetadataDatabase database;

  public BillRepository(MetadataDatabase database) {
    this.database = database;
  }

  /**
   * Lists the lines of the bill, latest day first.
   *
   * @param filter must not name an object
   * @param byUser whether each user has separate lines
   */
  public List<BillLine> list(UsageFilter filter, boolean byUser, @Nullable StoredPrice price) {
    List<Object> values = new ArrayList<>();
    String key =
        "tenant, used_day, cluster_name, workload, team, origin" + (byUser ? ", principal" : "");
    String sql =
        """
        SELECT %s, w.operations, w.used_day, w.cluster_name, w.workload, w.team, %s, w.origin
        FROM (SELECT %s, SUM(operations) AS operations, SUM(busy_micros) AS busy_micros
          FROM work_usage WHERE %s GROUP BY %s) w %s
        WHERE w.workload <> 'UNUSED' OR c.busy_micros = 0
        ORDER BY 6 DESC, 7, 9, 10, 8, 11"""
            .formatted(
                SHARE,
                byUser ? "w.principal" : "''",
                key,
                UsageRepository.condition(filter, values),
                key,
                JOIN);
    return database.transact(
        connection ->
            JdbcStatements.list(connection, sql, row -> line(row, price), values.toArray()));
  }

  private static BillLine line(ResultSet row, @Nullable StoredPrice price) throws SQLException {
    Workload workload = Workload.valueOf(row.getString(8));
    boolean unused = workload == Workload.UNUSED;
    return new BillLine(
        LocalDate.ofEpochDay(row.getLong(6)),
        row.getString(7),
        workload,
        row.getString(9),
        unused ? BillLine.UNUSED : Ids.name(row.getString(10)),
        row.getString(11),
        share(row, row.getLong(5), unused, price),
        price == null ? null : price.currency());
  }

  /** Returns the month's shares of the roles that have a budget, by role ID. */
  Map<String, BillMeasures> sumByRole(String tenant, YearMonth month, @Nullable StoredPrice price) {
    String sql =
        """
        SELECT %s, w.role_id FROM role_usage w %s
        JOIN role_budget b ON b.tenant = w.tenant AND b.role_id = w.role_id
        WHERE w.tenant = ? AND w.used_day BETWEEN ? AND ?"""
            .formatted(SHARE, JOIN);
    return database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    sql,
                    row -> Map.entry(row.getString(5), share(row, 0, false, price)),
                    tenant,
                    month.atDay(1).toEpochDay(),
                    month.atEndOfMonth().toEpochDay()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, BillMeasures::plus));
  }

  /** Reads a row that starts with the columns of {@link #SHARE}. */
  private static BillMeasures share(
      ResultSet row, long operations, boolean unused, @Nullable StoredPrice price)
      throws SQLException {
    double fraction = unused ? 1 : (double) row.getLong(4) / Math.max(1, row.getLong(3));
    double busy = row.getLong(4) / MICROS_PER_SECOND;
    double pods = fraction * row.getLong(1) / MILLIS_PER_SECOND;
    double cores = fraction * row.getLong(2) / MILLIS_PER_SECOND;
    return new BillMeasures(
        operations,
        busy,
        pods,
        Math.max(0, pods - busy),
        cores,
        price == null ? null : price.cpuHour().doubleValue() * cores / SECONDS_PER_HOUR);
  }
}
