package dev.weir.database.content;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.Optional;

/** Stores the calendar that an administrator set in the web app. Thread-safe. */
public final class CalendarRepository {
  private final MetadataDatabase database;

  /**
   * A calendar.
   *
   * @param weekStart the name of a {@link java.time.DayOfWeek}
   */
  public record StoredCalendar(String timeZone, String weekStart, int fiscalYearStartMonth) {}

  public CalendarRepository(MetadataDatabase database) {
    this.database = database;
  }

  public Optional<StoredCalendar> find(String tenant) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT time_zone, week_start, fiscal_year_start_month FROM warehouse_calendar WHERE tenant = ?",
                row -> new StoredCalendar(row.getString(1), row.getString(2), row.getInt(3)),
                tenant));
  }

  public void put(String tenant, StoredCalendar calendar) {
    Object[] values = {
      calendar.timeZone(), calendar.weekStart(), calendar.fiscalYearStartMonth(), tenant
    };
    database.transact(
        connection ->
            JdbcStatements.update(
                        connection,
                        "UPDATE warehouse_calendar SET time_zone = ?, week_start = ?, fiscal_year_start_month = ? WHERE tenant = ?",
                        values)
                    > 0
                || JdbcStatements.update(
                        connection,
                        "INSERT INTO warehouse_calendar (time_zone, week_start, fiscal_year_start_month, tenant) VALUES (?, ?, ?, ?)",
                        values)
                    > 0);
  }
}
