package dev.weir.database.activity;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.bill.PodTimeReading;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.task.Retries;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Function;

/** Converts readings of the time of a cluster's pods to daily totals. Thread-safe. */
public final class PodTimeRepository {
  private static final double MILLIS_PER_SECOND = 1e3;
  private static final RetryPolicy<Object> INSERT_RACES = Retries.on(ErrorCode.ALREADY_EXISTS, 5);
  private static final String BY_CLUSTER = " WHERE tenant = ? AND cluster_name = ?";
  private static final String SELECT =
      "SELECT counted_since, read_at, pod_millis, core_millis FROM cluster_reading" + BY_CLUSTER;

  private final MetadataDatabase database;

  public PodTimeRepository(MetadataDatabase database) {
    this.database = database;
  }

  public Optional<PodTimeReading> find(String tenant, String cluster) {
    return database.transact(
        connection ->
            JdbcStatements.find(connection, SELECT, PodTimeRepository::read, tenant, cluster));
  }

  /** Adds the time since the previous reading. A repeated or late reading has no effect. */
  public void put(String tenant, String cluster, PodTimeReading reading) {
    update(
        tenant,
        cluster,
        stored -> {
          long since = reading.sinceEpochMillis();
          PodTimeReading from =
              stored
                  .filter(last -> last.sinceEpochMillis() == since)
                  .orElse(new PodTimeReading(since, since, 0, 0));
          return new Period(
              from,
              new PodTimeReading(
                  since,
                  reading.timeEpochMillis(),
                  Math.max(from.podSeconds(), reading.podSeconds()),
                  Math.max(from.coreSeconds(), reading.coreSeconds())));
        });
  }

  /** Continues the stored reading by a period, unless it already covers the period's end. */
  public void append(String tenant, String cluster, PodTimeReading period) {
    update(
        tenant,
        cluster,
        stored -> {
          long start = period.sinceEpochMillis();
          PodTimeReading last = stored.orElse(new PodTimeReading(start, start, 0, 0));
          return new Period(
              new PodTimeReading(
                  last.sinceEpochMillis(), start, last.podSeconds(), last.coreSeconds()),
              new PodTimeReading(
                  last.sinceEpochMillis(),
                  period.timeEpochMillis(),
                  last.podSeconds() + period.podSeconds(),
                  last.coreSeconds() + period.coreSeconds()));
        });
  }

  private record Period(PodTimeReading from, PodTimeReading to) {}

  private void update(
      String tenant, String cluster, Function<Optional<PodTimeReading>, Period> next) {
    Retries.run(
        INSERT_RACES,
        () ->
            database.transact(
                connection -> {
                  Optional<PodTimeReading> stored =
                      JdbcStatements.find(
                          connection,
                          SELECT + " FOR UPDATE",
                          PodTimeRepository::read,
                          tenant,
                          cluster);
                  Period period = next.apply(stored);
                  if (stored.isEmpty()
                      || stored.get().timeEpochMillis() < period.to().timeEpochMillis()) {
                    write(connection, tenant, cluster, period, stored.isPresent());
                  }
                  return period;
                }));
  }

  private static void write(
      Connection connection, String tenant, String cluster, Period period, boolean exists)
      throws SQLException {
    PodTimeReading from = period.from();
    PodTimeReading to = period.to();
    JdbcStatements.update(
        connection,
        exists
            ? "UPDATE cluster_reading SET counted_since = ?, read_at = ?, pod_millis = ?, core_millis = ?"
                + BY_CLUSTER
            : "INSERT INTO cluster_reading (counted_since, read_at, pod_millis, core_millis, tenant, cluster_name) VALUES (?, ?, ?, ?, ?, ?)",
        to.sinceEpochMillis(),
        to.timeEpochMillis(),
        millis(to.podSeconds()),
        millis(to.coreSeconds()),
        tenant,
        cluster);
    long podMillis = millis(to.podSeconds()) - millis(from.podSeconds());
    if (podMillis > 0) {
      BillIncrements increments = new BillIncrements();
      increments.addPodTime(
          tenant,
          cluster,
          from.timeEpochMillis(),
          to.timeEpochMillis(),
          podMillis,
          millis(to.coreSeconds()) - millis(from.coreSeconds()));
      increments.write(connection);
    }
  }

  private static long millis(double seconds) {
    return Math.round(seconds * MILLIS_PER_SECOND);
  }

  private static PodTimeReading read(ResultSet row) throws SQLException {
    return new PodTimeReading(
        row.getLong(1),
        row.getLong(2),
        row.getLong(3) / MILLIS_PER_SECOND,
        row.getLong(4) / MILLIS_PER_SECOND);
  }
}
