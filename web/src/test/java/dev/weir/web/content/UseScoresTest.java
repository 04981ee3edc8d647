package dev.weir.web.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.database.identity.ContentKind;
import dev.weir.database.lineage.ContentUseRepository.DailyUse;
import org.junit.jupiter.api.Test;

class UseScoresTest {
  @Test
  void shouldWeighRecentUseAndManyUsersMore() {
    assertThat(weight(7, 1, 1)).isEqualTo(weight(0, 1, 1) / 2);
    assertThat(weight(0, 1, 2)).isGreaterThan(weight(0, 1, 1));
    assertThat(weight(0, 12, 12)).isGreaterThan(weight(0, 1, 10_000));
    assertThat(weight(0, 1, 1)).isGreaterThan(weight(28, 10, 10));
  }

  private static double weight(long ageDays, long users, long uses) {
    return UseScores.weight(new DailyUse(ContentKind.DASHBOARD, "d", ageDays, users, uses));
  }
}
