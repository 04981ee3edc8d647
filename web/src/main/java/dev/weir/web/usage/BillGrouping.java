package dev.weir.web.usage;

import dev.weir.contracts.bill.BillLine;

/** The groupings of the bill. */
public enum BillGrouping {
  TEAM,
  USER,
  CLUSTER,
  WORKLOAD,
  ORIGIN,
  DAY;

  String keyOf(BillLine line) {
    return switch (this) {
      case TEAM -> line.team();
      case USER -> line.user();
      case CLUSTER -> line.cluster();
      case WORKLOAD -> line.workload().name();
      case ORIGIN -> line.origin();
      case DAY -> line.day().toString();
    };
  }
}
