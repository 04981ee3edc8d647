package dev.weir.web.usage;

import dev.weir.contracts.bill.BillMeasures;
import dev.weir.report.document.Document;
import dev.weir.web.api.activity.BillResponse;
import dev.weir.web.api.activity.UsageGroup;
import dev.weir.web.api.activity.UsageMeasures;
import dev.weir.web.api.activity.UsagePrice;
import dev.weir.web.api.activity.UsageResponse;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Writes usage as a CSV file (RFC 4180) with one row for each group. Stateless. */
final class UsageCsv {
  /** Matches values that a spreadsheet would evaluate as a formula. */
  private static final Pattern FORMULA = Pattern.compile("(?s)[-=+@\\t\\r].*");

  private static final String MEASURES =
      "queries,failed_queries,cache_hits,unmeasured_queries,rows_returned,bytes_scanned,cpu_seconds";
  private static final String LINE_END = "\r\n";

  private UsageCsv() {}

  static Document write(UsageResponse usage, UsageGrouping by) {
    UsagePrice price = usage.price();
    StringBuilder csv = new StringBuilder(by == UsageGrouping.DAY ? "day_utc" : by.label());
    csv.append(by.origin() == null ? "," : ",title,").append(MEASURES);
    csv.append(price == null ? "" : ",cost,currency").append(LINE_END);
    for (UsageGroup group : usage.groups()) {
      UsageMeasures measures = group.usage();
      StringJoiner row = new StringJoiner(",", "", LINE_END).add(text(group.key()));
      if (by.origin() != null) {
        row.add(text(Objects.requireNonNullElse(group.title(), "")));
      }
      LongStream.of(
              measures.queries(),
              measures.failedQueries(),
              measures.cacheHits(),
              measures.unmeasuredQueries(),
              measures.rowsReturned(),
              measures.bytesScanned())
          .forEach(count -> row.add(Long.toString(count)));
      row.add(number(measures.cpuSeconds()));
      if (price != null) {
        row.add(number(Objects.requireNonNull(measures.cost()))).add(price.currency());
      }
      csv.append(row);
    }
    return new Document(
        "usage-by-%s-%s-to-%s.csv".formatted(by.label(), usage.from(), usage.to()),
        "text/csv;charset=UTF-8",
        csv.toString().getBytes(StandardCharsets.UTF_8),
        List.of());
  }

  static Document write(BillResponse bill, BillGrouping by) {
    String label = by.name().toLowerCase(Locale.ROOT);
    StringBuilder csv = new StringBuilder(by == BillGrouping.DAY ? "day_utc" : label);
    csv.append(",operations,busy_seconds,pod_seconds,estimated_idle_seconds,core_seconds");
    csv.append(bill.currency() == null ? "" : ",estimated_cost,currency").append(LINE_END);
    for (BillResponse.BillGroup group : bill.groups()) {
      BillMeasures share = group.share();
      StringJoiner row = new StringJoiner(",", "", LINE_END).add(text(group.key()));
      row.add(Long.toString(share.operations()));
      List.of(
              share.busySeconds(),
              share.podSeconds(),
              share.estimatedIdleSeconds(),
              share.coreSeconds())
          .forEach(seconds -> row.add(number(seconds)));
      if (bill.currency() != null) {
        row.add(number(Objects.requireNonNull(share.estimatedCost()))).add(bill.currency());
      }
      csv.append(row);
    }
    return new Document(
        "bill-by-%s-%s-to-%s.csv".formatted(label, bill.from(), bill.to()),
        "text/csv;charset=UTF-8",
        csv.toString().getBytes(StandardCharsets.UTF_8),
        List.of());
  }

  private static String text(String value) {
    String safe = FORMULA.matcher(value).matches() ? "'" + value : value;
    return '"' + safe.replace("\"", "\"\"") + '"';
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }
}
