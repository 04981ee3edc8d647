package dev.weir.web.usage;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.activity.PriceRepository;
import dev.weir.web.api.activity.PriceRequest;
import dev.weir.web.api.activity.UsagePrice;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Provides the price of CPU time: the Warehouse's {@code spec.pricing}, or else the price that an
 * administrator set through the API. Thread-safe.
 */
public final class PriceService {
  private static final double CPU_HOUR_MAX = 1_000_000;
  private static final Pattern CURRENCY = Pattern.compile("[A-Z]{3}");
  private static final String AUDITED = "Price";

  private final WarehouseSettingsCache settings;
  private final PriceRepository prices;
  private final AuditLog audit;

  public PriceService(WarehouseSettingsCache settings, PriceRepository prices, AuditLog audit) {
    this.settings = settings;
    this.prices = prices;
    this.audit = audit;
  }

  /** Returns the price, or null if none is set. */
  public @Nullable UsagePrice find(String tenant) {
    WarehouseSettings stored = settings.load();

    return prices
        .findEffective(tenant, stored)
        .map(
            price ->
                new UsagePrice(
                    price.cpuHour().doubleValue(), price.currency(), stored.hasPricing()))
        .orElse(null);
  }

  /**
   * Sets the price.
   *
   * @throws WeirException PERMISSION_DENIED, BAD_REQUEST
   */
  public UsagePrice put(Caller caller, PriceRequest request) {
    requireEditable(caller);
    Double cpuHour = request.cpuHour();
    if (cpuHour == null || !(cpuHour >= 0 && cpuHour <= CPU_HOUR_MAX)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The price per CPU hour is missing or out of range.",
          "Set 'cpuHour' to a number from 0 to 1,000,000.");
    }
    String currency = request.currency();
    if (currency == null || !CURRENCY.matcher(currency).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The currency is missing or is not a code of three uppercase letters.",
          "Set 'currency' to an ISO 4217 code, such as EUR or USD.");
    }
    BigDecimal amount = BigDecimal.valueOf(cpuHour);
    prices.put(caller.tenant(), new PriceRepository.StoredPrice(amount, currency));
    audit.record(
        caller, "apply", "%s %s %s per CPU hour".formatted(AUDITED, amount, currency), AuditLog.OK);
    return new UsagePrice(cpuHour, currency, false);
  }

  /**
   * Removes the price.
   *
   * @throws WeirException PERMISSION_DENIED, BAD_REQUEST
   */
  public void delete(Caller caller) {
    requireEditable(caller);
    prices.delete(caller.tenant());
    audit.record(caller, "delete", AUDITED, AuditLog.OK);
  }

  private void requireEditable(Caller caller) {
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can change the price.",
          "Ask an administrator to change it.");
    }
    if (settings.load().hasPricing()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The price is managed by the Warehouse resource.",
          "Change spec.pricing in its YAML file, in Git or with kubectl.");
    }
  }
}
