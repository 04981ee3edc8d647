package dev.weir.web.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QueryRequestsTest {
  @Test
  void shouldResumeAClusterUnlessTheRequestForbidsIt() {
    assertThat(convert(Map.of("sql", "SELECT 1")).onlyIfRunning()).isFalse();
    assertThat(convert(Map.of("sql", "SELECT 1", "onlyIfRunning", true)).onlyIfRunning()).isTrue();
    assertThatThrownBy(
            () -> convert(Map.of("sql", "SELECT 1", "onlyIfRunning", true, "async", true)))
        .hasMessageContaining("cannot use 'onlyIfRunning'");
  }

  private static QueryRequest convert(Map<String, Object> body) {
    return QueryRequests.of(
        TestingCallers.user("default", "ada", "Ada"),
        new ObjectMapper().convertValue(body, SubmitQuery.class));
  }
}
