package dev.weir.database.activity;

import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.math.BigDecimal;
import java.util.Optional;

/** Stores the price of CPU time that an administrator set in the web app. Thread-safe. */
public final class PriceRepository {
  private final MetadataDatabase database;

  /**
   * A price.
   *
   * @param cpuHour the amount for one hour of one CPU core
   * @param currency an ISO 4217 code
   */
  public record StoredPrice(BigDecimal cpuHour, String currency) {}

  public PriceRepository(MetadataDatabase database) {
    this.database = database;
  }

  public Optional<StoredPrice> find(String tenant) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT cpu_hour, currency FROM usage_price WHERE tenant = ?",
                row -> new StoredPrice(new BigDecimal(row.getString(1)), row.getString(2)),
                tenant));
  }

  /** Returns the price that applies: that of the Warehouse, or else the stored price. */
  public Optional<StoredPrice> findEffective(String tenant, WarehouseSettings settings) {
    return settings.hasPricing()
        ? Optional.of(
            new StoredPrice(
                BigDecimal.valueOf(settings.getPricing().getCpuHour()),
                settings.getPricing().getCurrency()))
        : find(tenant);
  }

  public void put(String tenant, StoredPrice price) {
    Object[] values = {price.cpuHour().toString(), price.currency(), tenant};
    database.transact(
        connection ->
            JdbcStatements.update(
                        connection,
                        "UPDATE usage_price SET cpu_hour = ?, currency = ? WHERE tenant = ?",
                        values)
                    > 0
                || JdbcStatements.update(
                        connection,
                        "INSERT INTO usage_price (cpu_hour, currency, tenant) VALUES (?, ?, ?)",
                        values)
                    > 0);
  }

  public void delete(String tenant) {
    database.transact(
        connection ->
            JdbcStatements.update(connection, "DELETE FROM usage_price WHERE tenant = ?", tenant));
  }
}
