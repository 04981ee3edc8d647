package dev.weir.meta.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.meta.state.v1.ComputeNodeRecord;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class NodeSlotsPropertyTest {
  private static final long LEASE = 10_000;

  private static ComputeNodeRecord node(String id, int slot, long since, long renewed) {
    return ComputeNodeRecord.newBuilder()
        .setId(id)
        .setSeat(slot)
        .setSinceMillis(since)
        .setRenewedMillis(renewed)
        .setExpiresMillis(renewed + LEASE)
        .build();
  }

  private static List<Integer> slots(List<ComputeNodeRecord> nodes) {
    return nodes.stream().map(ComputeNodeRecord::getSeat).toList();
  }

  /** Renews the lease of every node except the dead one, in order. */
  private static void renew(List<ComputeNodeRecord> nodes, int dead, long now) {
    for (int i = 0; i < nodes.size(); i++) {
      if (i != dead) {
        ComputeNodeRecord node = nodes.get(i);
        List<ComputeNodeRecord> others = new ArrayList<>(nodes);
        others.remove(i);
        int slot = NodeSlots.of(node, others, now);
        nodes.set(i, node(node.getId(), slot, node.getSinceMillis(), now));
      }
    }
  }

  @Property(seed = "1")
  void shouldAssignDistinctSlotsInAnyJoinOrder(
      @ForAll @Size(min = 1, max = 8) List<@IntRange(max = 5) Integer> slotsBefore) {
    List<ComputeNodeRecord> nodes = new ArrayList<>();
    for (int i = 0; i < slotsBefore.size(); i++) {
      nodes.add(node("n" + i, slotsBefore.get(i), 0, 0));
    }

    for (int round = 0; round < nodes.size(); round++) {
      renew(nodes, -1, 1);
    }

    assertThat(slots(nodes)).doesNotHaveDuplicates().allMatch(slot -> slot > 0);
  }

  @Property(seed = "1")
  void shouldGiveADeadNodesSlotToItsReplacementAndMoveNoOthers(
      @ForAll @IntRange(min = 1, max = 8) int count,
      @ForAll @IntRange(max = 7) int number,
      @ForAll @IntRange(min = 1, max = 20) int secondsLater) {
    int dead = number % count;
    List<ComputeNodeRecord> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nodes.add(node("n" + i, i + 1, i, 1_000));
    }
    List<Integer> before = slots(nodes);
    boolean came = false;

    // The new node joins either before or after the dead node's lease expires.
    for (int second = 1; second <= 25; second++) {
      long now = 1_000 + 1_000L * second;
      if (dead >= 0 && now >= nodes.get(dead).getExpiresMillis()) {
        nodes.remove(dead);
        before = new ArrayList<>(before);
        before.remove(dead);
        dead = -1;
      }
      if (second == secondsLater) {
        nodes.add(node("new", 0, now, now));
        came = true;
      }
      renew(nodes, dead, now);
    }

    assertThat(came).isTrue();
    assertThat(slots(nodes).subList(0, count - 1)).isEqualTo(before);
    assertThat(slots(nodes).getLast()).isEqualTo(number % count + 1);
  }

  @Example
  void shouldReturnTheSlotOfANodeThatWasOnlyLate() {
    ComputeNodeRecord late = node("late", 1, 0, 1_000);
    ComputeNodeRecord other = node("other", 2, 0, 9_000);
    ComputeNodeRecord came = node("new", 3, 2_000, 9_000);

    int taken = NodeSlots.of(came, List.of(late, other), 9_000);
    assertThat(taken).isEqualTo(1);

    ComputeNodeRecord seated = node("new", taken, 2_000, 9_000);
    ComputeNodeRecord back = node("late", 1, 0, 9_500);
    assertThat(NodeSlots.of(back, List.of(seated, other), 9_500)).isEqualTo(1);
    assertThat(NodeSlots.of(seated, List.of(back, other), 10_000)).isEqualTo(3);
  }
}
