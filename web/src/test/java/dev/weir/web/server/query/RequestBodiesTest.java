package dev.weir.web.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestBodiesTest {
  private static final Caller ADA = TestingCallers.user("default", "ada", "Ada");

  @Test
  void shouldRunTheStatementInTheGivenSessionAndTransaction() throws Exception {
    Caller caller =
        submit("{\"sql\":\"COMMIT\",\"session\":\"s-1\",\"transaction\":\"t\"}").caller();

    assertThat(caller).isEqualTo(ADA.withSession("s-1").withTransaction("t"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'sql':'DELETE FROM t','session':'s','transaction':''",
        "'sql':'DELETE FROM t','transaction':'t'",
        "'sql':'DELETE FROM t','session':'a/b'",
        "'sql':'DELETE FROM t','session':'s','transaction':'t','async':true",
        "'sql':'/* first */ begin','async':true",
        "'sql':'CREATE OR REPLACE TEMP TABLE t (n INT)','async':true"
      })
  void shouldRejectARequestThatWouldLeaveItsSession(String fields) {
    assertThatThrownBy(() -> submit("{" + fields.replace('\'', '"') + "}"))
        .isInstanceOfSatisfying(
            WeirException.class,
            failure -> assertThat(failure.code()).isEqualTo(ErrorCode.BAD_REQUEST));
  }

  @Test
  void shouldParseAllQueryFields() throws Exception {
    // When
    QueryRequest request =
        submit(
            "{\"sql\":\"SELECT ?\",\"parameters\":[1,2.5,\"x\",true,null,12345678901234567890],"
                + "\"namespace\":\"sales\",\"asOf\":\"2026-01-31T12:00:00Z\","
                + "\"timeoutMillis\":5,\"rowsMax\":7,\"cache\":false,\"origin\":\"CLI\"}");

    // Then
    assertThat(request.parameters())
        .containsExactly(
            1L, new BigDecimal("2.5"), "x", true, null, new BigDecimal("12345678901234567890"));
    assertThat(request.defaultNamespace()).isEqualTo("sales");
    assertThat(request.asOf()).isEqualTo(Instant.parse("2026-01-31T12:00:00Z"));
    assertThat(request.timeoutMillis()).isEqualTo(5);
    assertThat(request.rowsMax()).isEqualTo(7);
    assertThat(request.useCache()).isFalse();
    assertThat(request.origin().kind()).isEqualTo(Origin.Kind.CLI);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "{",
        "[]",
        "{}",
        "{\"sql\":\"  \"}",
        "{\"sql\":\"SELECT 1\",\"sqll\":1}",
        "{\"sql\":\"SELECT 1\",\"parameters\":[[1]]}",
        "{\"sql\":\"SELECT 1\",\"parameters\":[{}]}",
        "{\"sql\":\"SELECT 1\",\"rowsMax\":-1}",
        "{\"sql\":\"SELECT 1\",\"rowsMax\":\"many\"}",
        "{\"sql\":\"SELECT 1\",\"asOf\":\"yesterday\"}",
        "{\"sql\":\"SELECT 1\",\"origin\":\"DASHBOARD\"}",
      })
  void shouldRejectMalformedBody(String body) {
    // When / Then
    assertThatThrownBy(() -> submit(body))
        .isInstanceOfSatisfying(
            WeirException.class,
            failure -> {
              assertThat(failure.code()).isEqualTo(ErrorCode.BAD_REQUEST);
              assertThat(failure.hint()).isNotBlank();
            });
  }

  @Test
  void shouldRetainTheSignOfAFloatingPointZero() throws IOException {
    assertThat(
            submit("{\"sql\":\"SELECT ?\",\"parameters\":[-0.0,-0e0,0.0,-0.00,-0,-1e-400]}")
                .parameters())
        .containsExactly(
            -0.0,
            -0.0,
            new BigDecimal("0.0"),
            new BigDecimal("0.00"),
            0L,
            new BigDecimal("-1e-400"));
  }

  @Test
  void shouldReportPositionOfJsonError() {
    // When / Then
    assertThatThrownBy(() -> submit("{\"sql\":\n  oops}"))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("line 2");
  }

  @Test
  void shouldRejectOversizedBody() {
    // Given a 33 MB body
    byte[] huge = new byte[33 << 20];

    // When / Then
    assertThatThrownBy(() -> RequestBodies.read(new ByteArrayInputStream(huge), SubmitQuery.class))
        .isInstanceOfSatisfying(
            WeirException.class,
            failure -> assertThat(failure.code()).isEqualTo(ErrorCode.BODY_TOO_LARGE));
  }

  private static QueryRequest submit(String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    return QueryRequests.of(
        ADA, RequestBodies.read(new ByteArrayInputStream(bytes), SubmitQuery.class));
  }
}
