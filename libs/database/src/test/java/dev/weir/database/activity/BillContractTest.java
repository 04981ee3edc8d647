package dev.weir.database.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.weir.contracts.bill.BillLine;
import dev.weir.contracts.bill.BillMeasures;
import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.bill.BudgetUse.BudgetState;
import dev.weir.contracts.bill.MeteredWork;
import dev.weir.contracts.bill.Payer;
import dev.weir.contracts.bill.PodTimeReading;
import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.BudgetRepository.StoredBudget;
import dev.weir.database.activity.PriceRepository.StoredPrice;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the bill and budgets on every supported database, whose fixtures it shares with the
 * history.
 */
abstract class BillContractTest {
  private static final Instant FEBRUARY = Instant.parse("2026-02-01T00:00:00Z");
  private static final Instant START = FEBRUARY.minusSeconds(3600);
  private static final StoredPrice PRICE = new StoredPrice(BigDecimal.TEN, "EUR");

  private final String billed = UUID.randomUUID().toString();

  abstract MetadataDatabase database();

  private WorkLog openLog(Supplier<MetadataDatabase> source) {
    return new WorkLog(
        source, work -> new Payer(work.caller(), work.caller().principal()), dropped -> {});
  }

  private MeteredWork work(String user, long endSecond, long seconds) {
    return new MeteredWork(
        TestingCallers.user(billed, user, user, user, "all"),
        Origin.of(Origin.Kind.CLI),
        "main",
        Workload.QUERY,
        START.plusSeconds(endSecond),
        Duration.ofSeconds(seconds),
        null);
  }

  private void report(String cluster, long sinceSecond, long second, double podSeconds) {
    new PodTimeRepository(database())
        .put(
            billed,
            cluster,
            new PodTimeReading(
                START.plusSeconds(sinceSecond).toEpochMilli(),
                START.plusSeconds(second).toEpochMilli(),
                podSeconds,
                2 * podSeconds));
  }

  private List<BillLine> lines(@Nullable String userId) {
    return new BillRepository(database())
        .list(
            new UsageFilter(billed, LocalDate.EPOCH, LocalDate.MAX, userId, null, null, null, null),
            userId != null,
            PRICE);
  }

  @Test
  void shouldShareEachDayByUseAndShowUnusedClusters() {
    report("main", 0, 7200, 7200);
    report("spare", 0, 1800, 1800);
    try (WorkLog log = openLog(this::database)) {
      log.record(work("ada", 100, 30));
      log.record(work("bob", 3605, 15));
    }

    assertThat(lines(null))
        .extracting(
            line -> line.day().toString(), BillLine::cluster, BillLine::team, BillLine::measures)
        .containsExactly(
            tuple("2026-02-01", "main", "bob", new BillMeasures(0, 5, 3600, 3595, 7200, 20.0)),
            tuple("2026-01-31", "main", "ada", new BillMeasures(1, 30, 2700, 2670, 5400, 15.0)),
            tuple("2026-01-31", "main", "bob", new BillMeasures(1, 10, 900, 890, 1800, 5.0)),
            tuple(
                "2026-01-31",
                "spare",
                BillLine.UNUSED,
                new BillMeasures(0, 0, 1800, 1800, 3600, 10.0)));
    assertThat(lines("ada"))
        .extracting(BillLine::user, line -> line.measures().podSeconds())
        .containsExactly(tuple("ada", 2700.0));

    BudgetRepository budgets = new BudgetRepository(database());
    budgets.put(billed, new StoredBudget("ada", 16, true, 80, true, false));
    budgets.put(billed, new StoredBudget("all", 1, false, 80, true, false));
    BiFunction<Integer, @Nullable StoredPrice, List<BudgetState>> states =
        (month, price) ->
            budgets
                .evaluate(billed, budgets.list(billed), YearMonth.of(2026, month), price)
                .values()
                .stream()
                .map(BudgetUse::state)
                .toList();
    assertThat(states.apply(1, PRICE)).containsExactly(BudgetState.WARNING, BudgetState.EXHAUSTED);
    assertThat(states.apply(2, PRICE)).containsExactly(BudgetState.OK, BudgetState.EXHAUSTED);
    assertThat(states.apply(3, null)).containsExactly(BudgetState.NO_PRICE, BudgetState.OK);
  }

  @Test
  void shouldCountRepeatedLateAndRestartedReadingsOnce() {
    report("main", 0, 100, 100);
    report("main", 0, 100, 100);
    report("main", 0, 50, 50);
    report("main", 0, 300, 300);
    // The ComputeCluster was deleted and created again.
    report("main", 400, 420, 20);
    report("main", 0, 300, 300);
    PodTimeReading period =
        new PodTimeReading(FEBRUARY.toEpochMilli(), FEBRUARY.toEpochMilli() + 7_000, 7, 7);
    new PodTimeRepository(database()).append(billed, "main", period);
    new PodTimeRepository(database()).append(billed, "main", period);

    assertThat(lines(null))
        .extracting(line -> line.measures().podSeconds())
        .containsExactly(7.0, 320.0);
  }

  @Test
  void shouldRetainWorkDuringAnOutageAndPruneOldDays() {
    AtomicBoolean down = new AtomicBoolean(true);
    try (WorkLog log =
        openLog(
            () -> {
              if (down.get()) {
                throw new WeirException(ErrorCode.UNAVAILABLE, "the database is down");
              }
              return database();
            })) {
      log.record(work("ada", Duration.between(START, Instant.now()).toSeconds(), 0));
      log.record(work("bob", -Duration.ofDays(500).toSeconds(), 1));
      assertThatThrownBy(log::flush).isInstanceOf(WeirException.class);
      down.set(false);
    }
    assertThat(lines(null)).extracting(BillLine::team).containsExactly("ada", "bob");

    database().transact(BillIncrements::prune);
    assertThat(lines(null)).extracting(BillLine::team).containsExactly("ada");
  }
}
