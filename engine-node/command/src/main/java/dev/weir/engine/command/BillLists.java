package dev.weir.engine.command;

import dev.weir.contracts.bill.BillLine;
import dev.weir.contracts.bill.BillMeasures;
import dev.weir.contracts.bill.BudgetUse;
import dev.weir.engine.analyzer.command.CommandOutput;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the results of SHOW BILL and SHOW BUDGETS. */
final class BillLists {
  private record TeamMonth(YearMonth month, String team) {}

  private BillLists() {}

  static CommandOutput lines(List<BillLine> lines) {
    CommandOutput result = new CommandOutput();
    for (BillLine line : lines) {
      result.add(
          row(
              line.measures(),
              line.currency(),
              line.day(),
              line.cluster(),
              line.team(),
              line.user(),
              line.workload().name(),
              line.origin()));
    }
    return result;
  }

  static CommandOutput byTeam(List<BillLine> lines) {
    Map<TeamMonth, BillMeasures> totals =
        new TreeMap<>(
            Comparator.comparing(TeamMonth::month).reversed().thenComparing(TeamMonth::team));
    for (BillLine line : lines) {
      totals.merge(
          new TeamMonth(YearMonth.from(line.day()), line.team()),
          line.measures(),
          BillMeasures::plus);
    }
    CommandOutput result = new CommandOutput();
    totals.forEach(
        (key, total) ->
            result.add(
                row(total, lines.getFirst().currency(), key.month().toString(), key.team())));
    return result;
  }

  static CommandOutput budgets(List<BudgetUse> budgets) {
    CommandOutput result = new CommandOutput();
    for (BudgetUse budget : budgets) {
      result.add(
          budget.role(),
          budget.month(),
          budget.limit(),
          budget.used(),
          budget.unit(),
          budget.state().name(),
          (long) budget.warnPercent(),
          budget.refuses());
    }
    return result;
  }

  private static Object[] row(BillMeasures share, @Nullable String currency, Object... key) {
    return Stream.concat(
            Stream.of(key),
            Stream.<@Nullable Object>of(
                share.operations(),
                share.busySeconds(),
                share.podSeconds(),
                share.estimatedIdleSeconds(),
                share.coreSeconds(),
                share.estimatedCost(),
                currency))
        .toArray();
  }
}
