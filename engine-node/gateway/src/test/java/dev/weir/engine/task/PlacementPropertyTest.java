package dev.weir.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.ComputeNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

class PlacementPropertyTest {

  private static Map<String, Integer> idle(Iterable<String> nodes) {
    Map<String, Integer> running = new LinkedHashMap<>();
    nodes.forEach(node -> running.put(node, 0));
    return running;
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  @Example
  void shouldReturnEmptyWithoutNodes() {
    assertThat(Placement.choose("key", Map.of())).isEmpty();
  }

  @Property(seed = "1")
  void shouldChooseIndependentlyOfNodeOrder(
      @ForAll @StringLength(max = 40) String key,
      @ForAll @Size(min = 1, max = 8) Set<String> nodes) {
    Map<String, Integer> one = idle(nodes);
    Map<String, Integer> other = new HashMap<>();
    List.copyOf(nodes).reversed().forEach(node -> other.put(node, 0));

    assertThat(Placement.choose(key, one)).isPresent().isEqualTo(Placement.choose(key, other));
    assertThat(nodes).contains(Placement.choose(key, one).orElseThrow());
  }

  @Property(seed = "1")
  void shouldMoveOnlyKeysOfRemovedNode(
      @ForAll @StringLength(max = 40) String key,
      @ForAll @Size(min = 2, max = 8) Set<String> nodes,
      @ForAll @IntRange(max = 7) int gone) {
    String chosen = Placement.choose(key, idle(nodes)).orElseThrow();
    Set<String> left = new HashSet<>(nodes);
    String removed = List.copyOf(nodes).get(gone % nodes.size());
    left.remove(removed);

    String next = Placement.choose(key, idle(left)).orElseThrow();

    if (!removed.equals(chosen)) {
      assertThat(next).isEqualTo(chosen);
    }
  }

  @Property(seed = "1", tries = 50)
  void shouldMoveAtMostFairShareToNewNode(@ForAll @IntRange(min = 1, max = 10) int nodes) {
    int keys = 2_000;
    int moved = 0;
    for (String key : names("table-", keys)) {
      String before = Placement.choose(key, idle(names("node-", nodes))).orElseThrow();
      String after = Placement.choose(key, idle(names("node-", nodes + 1))).orElseThrow();
      if (!after.equals(before)) {
        assertThat(after).isEqualTo("node-" + nodes);
        moved++;
      }
    }
    double share = 1.0 / (nodes + 1);
    assertThat(moved / (double) keys).isBetween(share * 0.7, share * 1.3);
  }

  @Property(seed = "1")
  void shouldChoosePreviousOwnerAsPeerAfterNodeJoins(
      @ForAll @StringLength(max = 40) String key, @ForAll @IntRange(min = 1, max = 8) int nodes) {
    String before = Placement.choose(key, idle(names("node-", nodes))).orElseThrow();
    List<String> all = names("node-", nodes + 1);
    String after = Placement.choose(key, idle(all)).orElseThrow();

    String peer = Placement.peer(key, all, after).orElseThrow();

    assertThat(peer).isNotEqualTo(after);
    if (!after.equals(before)) {
      assertThat(peer).isEqualTo(before);
    }
  }

  private static ComputeNode node(String host, int slot, long renewed) {
    return ComputeNode.newBuilder()
        .setHost(host)
        .setSeat(slot)
        .setRenewedEpochMillis(renewed)
        .build();
  }

  @Example
  void shouldNameNodesBySlot() {
    ComputeNode before = node("a", 1, 5);
    ComputeNode now = node("a", 3, 6);
    ComputeNode other = node("b", 2, 1);
    ComputeNode sameSlot = node("c", 2, 1);

    assertThat(Placement.bySlot(List.of(before, now, other, sameSlot)))
        .containsOnly(
            Map.entry("seat 3", now), Map.entry("seat 2", other), Map.entry("c:0", sameSlot));
  }

  @Property(seed = "1")
  void shouldBoundLoadPerNode(
      @ForAll @IntRange(min = 1, max = 10) int nodes,
      @ForAll @Size(min = 1, max = 100) List<@IntRange(max = 3) Integer> keys) {
    // The load limit per node holds even when all queries read the same few tables.
    Map<String, Integer> running = idle(names("node-", nodes));
    int total = 0;
    for (int key : keys) {
      total++;
      String chosen = Placement.choose("table-" + key, running).orElseThrow();
      running.merge(chosen, 1, Integer::sum);
      assertThat(running.get(chosen)).isLessThanOrEqualTo(Placement.loadMax(total, nodes));
    }
    assertThat(running.values().stream().mapToInt(Integer::intValue).sum()).isEqualTo(total);
  }

  @Property(seed = "1")
  void shouldAlwaysChooseNodeUnderUnevenLoad(
      @ForAll @Size(min = 1, max = 8) List<@IntRange(max = 50) Integer> loads) {
    Map<String, Integer> running = new LinkedHashMap<>();
    for (int i = 0; i < loads.size(); i++) {
      running.put("node-" + i, loads.get(i));
    }
    assertThat(Placement.choose("table", running)).isPresent();
  }

  @Example
  void shouldKeepAWriteOnTheFirstChoiceUntilThatNodeIsFull() {
    Map<String, Integer> running = idle(List.of("a", "b", "c"));
    String first = Placement.choose("table", running).orElseThrow();

    running.put(first, 7);
    assertThat(Placement.chooseForWrite("table", running, 8)).contains(first);

    running.put(first, 8);
    assertThat(Placement.chooseForWrite("table", running, 8).orElseThrow()).isNotEqualTo(first);
  }
}
