package dev.weir.engine.acceleration.hot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HotTierCandidateTest {
  private static final long ROWS = 1_000_000;
  private static final int NUMBER = 1;
  private static final int TEXT = 2;
  private static final Map<Integer, HotTierCosts.Column> COSTS =
      Map.of(NUMBER, new HotTierCosts.Column(2, false), TEXT, new HotTierCosts.Column(13, true));

  private final HotTierCandidate candidate = new HotTierCandidate(0);

  private int readsUntilDue(Set<Integer> columns) {
    return readsUntilDue(columns, 0);
  }

  private int readsUntilDue(Set<Integer> columns, long checked) {
    int reads = 0;
    while (!candidate.nearlyDue(ROWS, COSTS).containsAll(columns)
        || !candidate.isDue(columns, ROWS, COSTS, 0)) {
      candidate.recordMiss(columns, ROWS, checked, COSTS, 0);
      assertThat(++reads).isLessThan(1_000);
    }
    return reads;
  }

  @Test
  void shouldBeDueWhenMissesHaveCostAsMuchAsLoading() {
    double paid = ROWS * COSTS.get(NUMBER).saved() + HotTierCosts.TABLE_SAVED;
    double price = ROWS * COSTS.get(NUMBER).fill() + HotTierCosts.TABLE_FILL;

    assertThat(readsUntilDue(Set.of(NUMBER))).isEqualTo((int) Math.ceil(price / paid));
  }

  @Test
  void shouldBeDueLaterForLongStrings() {
    assertThat(readsUntilDue(Set.of(TEXT)))
        .isGreaterThan(new HotTierCandidateTest().readsUntilDue(Set.of(NUMBER)));
  }

  @Test
  void shouldBeDueSoonerForFilesWithDeletes() {
    assertThat(readsUntilDue(Set.of(NUMBER), ROWS))
        .isLessThan(new HotTierCandidateTest().readsUntilDue(Set.of(NUMBER)));
  }

  @Test
  void shouldBeFrequentAfterThreeScansOfMuchOfTheTable() {
    for (int scan = 0; scan < 3; scan++) {
      assertThat(candidate.frequent()).isEmpty();
      candidate.recordScan(Set.of(TEXT), 1);
      candidate.recordScan(Set.of(NUMBER), 0.01);
    }

    assertThat(candidate.frequent()).containsExactly(TEXT);
  }

  @Test
  void shouldIncludeAColumnThatIsNearlyDue() {
    for (int read = 0; read < 5; read++) {
      candidate.recordMiss(Set.of(NUMBER), ROWS, 0, COSTS, 0);
    }
    int reads = readsUntilDue(Set.of(NUMBER, TEXT));

    assertThat(reads).isPositive();
    assertThat(candidate.nearlyDue(ROWS, COSTS)).containsExactlyInAnyOrder(NUMBER, TEXT);
  }

  @Test
  void shouldDecayOldMissCosts() {
    candidate.recordMiss(Set.of(NUMBER), 20 * ROWS, 0, COSTS, 0);
    assertThat(candidate.isDue(Set.of(NUMBER), ROWS, COSTS, 0)).isTrue();

    candidate.recordMiss(Set.of(NUMBER), 0, 0, COSTS, TimeUnit.HOURS.toNanos(10));

    assertThat(candidate.isDue(Set.of(NUMBER), ROWS, COSTS, 0)).isFalse();
  }

  @Test
  void shouldIncludeTheExtraWriteCost() {
    int reads = readsUntilDue(Set.of(NUMBER));
    assertThat(reads).isPositive();

    assertThat(candidate.isDue(Set.of(NUMBER), ROWS, COSTS, 1e12)).isFalse();
  }
}
