package dev.weir.engine.protocol.postgres.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

/** Tests each point at which a cancel request can reach a connection's worker. */
class ClientChannelTest {
  private static final Frame QUERY = new Frame(Frame.QUERY, new byte[1]);

  private final ClientChannel client =
      new ClientChannel(new EmbeddedChannel(), new MemoryBudget(0).open(), 1_000, () -> {});

  @Test
  void shouldCancelTheRunningStatement() {
    startStatement();

    client.cancel();

    assertCancelled();
  }

  @Test
  void shouldCancelAStatementThatWaitsForAWorker() {
    client.offer(QUERY);

    client.cancel();

    assertThat(client.poll()).isSameAs(QUERY);
    assertCancelled();
  }

  @Test
  void shouldIgnoreACancelRequestAfterTheResponseWhileTheWorkerIsStillActive() {
    startStatement();
    client.endStatements();

    client.cancel();

    startStatement();
    assertNotCancelled();
  }

  @Test
  void shouldIgnoreCancelRequestsWhenAllMessagesAreHandled() {
    startStatement();
    client.cancel();
    assertThat(client.poll()).isNull();

    client.cancel();

    startStatement();
    assertNotCancelled();
  }

  @Test
  void shouldStayCancelledAfterADisconnect() {
    startStatement();
    client.close();

    client.endStatements();

    assertCancelled();
  }

  private void startStatement() {
    client.offer(QUERY);
    assertThat(client.poll()).isSameAs(QUERY);
  }

  private void assertCancelled() {
    assertThatThrownBy(client.cancellation()::check)
        .isInstanceOfSatisfying(
            PgException.class,
            failure -> assertThat(failure.state()).isEqualTo(SqlState.QUERY_CANCELED));
  }

  private void assertNotCancelled() {
    assertThatCode(client.cancellation()::check).doesNotThrowAnyException();
  }
}
