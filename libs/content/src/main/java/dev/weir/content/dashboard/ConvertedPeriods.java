package dev.weir.content.dashboard;

import dev.weir.contracts.query.FilterFinding;
import dev.weir.contracts.query.QueryRequest;
import java.util.List;

final class ConvertedPeriods {
  private ConvertedPeriods() {}

  static List<FilterFinding> findings(QueryRequest request) {
    return List.of();
  }
}
