package dev.weir.engine.task.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.StatementTask;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TaskMessagesTest {
  private static final Caller ADA =
      TestingCallers.admin("house", "ada", "Ada Ç", "analyst", "writer");

  private static final Neighbour PEER =
      Neighbour.newBuilder().setHost("10.0.0.7").setPort(7440).setName("nodes").build();

  private static QueryContext roundTrip(QueryRequest request) {
    Instant now = Instant.now();
    QueryContext context = new QueryContext("q-1", request, now, now.plusSeconds(60));
    Resolution nothing = new Resolution(Map.of(), Pin.at(request.asOf()));
    return TaskMessages.context(
        TaskMessages.message(new StatementTask(context, null, nothing, 3, null), PEER));
  }

  @Test
  void shouldRoundTripAllInputsOfResult() {
    List<@Nullable Object> parameters =
        Arrays.asList(
            null,
            "té'xt",
            -7L,
            Long.MIN_VALUE,
            1.5,
            Double.NaN,
            -0.0,
            new BigDecimal("12.3400"),
            true,
            LocalDate.of(2026, 1, 31),
            LocalDateTime.of(2026, 1, 31, 12, 0, 0, 123_456_000),
            Instant.parse("2026-01-31T12:00:00.000001Z"));
    QueryRequest request =
        new QueryRequest(
            ADA,
            "SELECT ?",
            parameters,
            List.of(
                new TableFilter(
                    "s.t",
                    "c",
                    TableFilter.Operator.IN,
                    Arrays.asList("a", null, 2L, 0.5),
                    new FilterReach(
                        "f",
                        List.of("a"),
                        FilterReach.Effect.ROWS,
                        new FilterReach.ModelRole("origin", List.of("src")),
                        List.of()))),
            "sales",
            Origin.of(Origin.Kind.CONSOLE),
            "big",
            Instant.ofEpochMilli(1_234_567),
            0,
            5,
            true);

    QueryContext received = roundTrip(request);

    assertThat(received.queryId()).isEqualTo("q-1");
    assertThat(received.caller()).isEqualTo(ADA);
    assertThat(received.request().sql()).isEqualTo("SELECT ?");
    assertThat(received.request().parameters()).isEqualTo(parameters);
    assertThat(received.request().filters()).isEqualTo(request.filters());
    assertThat(received.defaultNamespace()).isEqualTo("sales");
    assertThat(received.request().asOf()).isEqualTo(request.asOf());
    assertThat(received.deadline()).isAfter(Instant.now());
    assertThat(received.peer()).isEqualTo(PEER);
  }

  @Test
  void shouldSendAllOfTheCallerExceptTheUsersWhoLimitIt() {
    Caller guest = ADA.asUnattended().withoutHistory().withSession("s");
    QueryRequest request =
        QueryRequest.of(
            guest.withLimits(List.of("bob")), "SELECT 1", Origin.of(Origin.Kind.REPORT));

    assertThat(roundTrip(request).caller()).isEqualTo(guest);
  }

  @Test
  void shouldRoundTripBinaryParametersAndAbsentFields() {
    QueryRequest plain = QueryRequest.of(ADA, "SELECT ?", Origin.of(Origin.Kind.CONSOLE));
    QueryRequest bytes =
        new QueryRequest(
            ADA,
            "SELECT ?",
            List.of(new byte[] {0, -1, 7}),
            List.of(),
            null,
            plain.origin(),
            null,
            null,
            0,
            0,
            true);

    QueryContext received = roundTrip(bytes);

    assertThat((byte[]) received.request().parameters().getFirst()).containsExactly(0, -1, 7);
    assertThat(received.defaultNamespace()).isEqualTo("default");
    assertThat(received.request().asOf()).isNull();
  }

  @ParameterizedTest
  @EnumSource(ErrorCode.class)
  void shouldRoundTripFailures(ErrorCode code) {
    WeirException failure =
        new WeirException(
            code, "there is no column „ä“", "Did you mean b?", new SourcePosition(2, 7, 3), null);

    WeirException received = TaskMessages.failure(TaskMessages.message(failure));

    assertThat(received.code()).isEqualTo(code);
    assertThat(received).hasMessage(failure.getMessage());
    assertThat(received.hint()).isEqualTo("Did you mean b?");
    assertThat(received.position()).isEqualTo(new SourcePosition(2, 7, 3));
    WeirException plain =
        TaskMessages.failure(TaskMessages.message(new WeirException(code, "no more is known")));
    assertThat(plain.hint()).isNull();
    assertThat(plain.position()).isNull();
  }
}
