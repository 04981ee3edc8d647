package dev.weir.storage.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentVersionsTest {
  @Test
  void shouldEvictOnlyTheOldestVersionsOfTheChangingTable() {
    List<String> evicted = new ArrayList<>();
    RecentVersions<String> versions = new RecentVersions<>(3, evicted::add);
    versions.add("idle", "idle 0");

    for (int i = 0; i < 5; i++) {
      versions.add("busy", "busy " + i);
      versions.add("busy", "busy " + i);
    }

    assertThat(evicted).containsExactly("busy 0", "busy 1");
  }

  @Test
  void shouldRetainSharedKeysAndShrinkGradually() {
    List<Integer> evicted = new ArrayList<>();
    RecentVersions<Integer> versions = new RecentVersions<>(2, evicted::add);
    for (int own = 10; own < 17; own++) {
      versions.addAll("t", List.of(1, 2, 3, own));
    }
    assertThat(evicted).containsExactly(10, 11);

    versions.addAll("t", List.of(0));

    assertThat(evicted).containsExactly(10, 11, 12, 13);
  }
}
