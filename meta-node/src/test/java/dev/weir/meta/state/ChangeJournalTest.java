package dev.weir.meta.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.v1.ChangedObject;
import dev.weir.contracts.meta.v1.ListChangesRequest;
import dev.weir.contracts.meta.v1.ListChangesResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangeJournalTest {
  private final ChangeJournal journal = new ChangeJournal(10);

  private void apply(long index, byte[]... keys) {
    journal.applied(
        index, Stream.of(keys).map(key -> new TransactionPlan.Change(key, null)).toList());
  }

  private ListChangesResponse after(long position) throws InterruptedException {
    return journal.await(ListChangesRequest.newBuilder().setTenant("t").setAfter(position).build());
  }

  private static byte[] table(String name) {
    return StateKeys.relation("t", List.of("a", "b"), name);
  }

  @Test
  void shouldReportATenantsChangesAfterAPosition() throws InterruptedException {
    apply(11, table("again"), table("earlier"));
    apply(12, StateKeys.role("t", "r"), StateKeys.droppedTable("t", "uuid"));
    apply(13, table("again"), StreamKeys.record("t", "kind", "name"), StreamKeys.logTail("t", "u"));
    apply(
        14, StateKeys.role("other", "r"), StateKeys.token("t", "id"), StreamKeys.leaseHolder("h"));

    assertThat(after(11).getObjectsList())
        .containsExactlyInAnyOrder(
            MetaChanges.RESOLUTION,
            MetaChanges.droppedTable("uuid"),
            MetaChanges.relation("again"),
            MetaChanges.record("kind", "name"),
            ChangedObject.newBuilder().setKind(ChangedObject.Kind.LOG).setName("u").build());
    assertThat(after(13)).isEqualTo(ListChangesResponse.newBuilder().setPosition(14).build());
  }

  @Test
  void shouldReportWhenItDoesNotKnowAllChanges() throws InterruptedException {
    assertThat(journal.await(ListChangesRequest.getDefaultInstance()).getIncomplete()).isTrue();
    assertThat(after(9).getIncomplete()).isTrue();
    assertThat(after(10).getIncomplete()).isFalse();
    assertThat(after(11).getIncomplete()).isTrue();

    for (int i = 0; i <= ChangeJournal.OBJECTS_MAX; i++) {
      apply(11 + i, table("t" + i));
    }
    assertThat(after(10).getIncomplete()).isTrue();
    assertThat(after(11).getObjectsCount()).isEqualTo(ChangeJournal.OBJECTS_MAX);

    journal.reset(10_000);
    assertThat(after(11).getIncomplete()).isTrue();
    assertThat(after(10_000).getIncomplete()).isFalse();
  }
}
