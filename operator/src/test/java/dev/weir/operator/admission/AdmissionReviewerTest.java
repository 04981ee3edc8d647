package dev.weir.operator.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.operator.metrics.OperatorMetrics;
import io.prometheus.client.CollectorRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionReviewerTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String DASHBOARD =
      "{'metadata':{'name':'sales','namespace':'data'},'spec':{'title':'Sales'}}";

  private final CollectorRegistry registry = new CollectorRegistry();

  /** Builds a review from JSON written with single quotes. */
  private static JsonNode review(String request) {
    try {
      return JSON.readTree(
          "{'apiVersion':'admission.k8s.io/v1','kind':'AdmissionReview','request':%s}"
              .formatted(request)
              .replace('\'', '"'));
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }

  private static AdmissionRequest request(String object, String old, String more) {
    return AdmissionRequest.of(
            review(
                "{'uid':'u-1','kind':{'group':'weir.dev','kind':'Dashboard'},'object':%s,'oldObject':%s%s}"
                    .formatted(object, old, more)))
        .orElseThrow();
  }

  private JsonNode respond(Function<AdmissionRequest, Verdict> checks, AdmissionRequest request) {
    OperatorMetrics metrics = new OperatorMetrics(registry);
    try (AdmissionReviewer admission =
        new AdmissionReviewer(checks, metrics, Duration.ofMillis(300))) {
      return admission.review(request).path("response");
    }
  }

  private double count(String kind, String outcome) {
    Double count =
        registry.getSampleValue(
            "weir_operator_admissions_total",
            new String[] {"kind", "outcome"},
            new String[] {kind, outcome});
    return count == null ? 0 : count;
  }

  @Test
  void shouldDenyWithTheMessageOfTheCheck() {
    JsonNode response =
        respond(request -> Verdict.refused("chart late\nno"), request(DASHBOARD, "null", ""));

    assertThat(response.path("uid").asText()).isEqualTo("u-1");
    assertThat(response.path("allowed").asBoolean(true)).isFalse();
    assertThat(response.at("/status/message").asText()).isEqualTo("chart late\nno");
    assertThat(response.at("/status/code").asInt()).isEqualTo(422);
    assertThat(response.has("warnings")).isFalse();
    assertThat(count("Dashboard", "refused")).isEqualTo(1);
  }

  @Test
  void shouldAdmitAndCancelACheckThatTimesOut() throws Exception {
    // Given
    CountDownLatch never = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);

    // When
    JsonNode response =
        respond(
            request -> {
              try {
                never.await();
              } catch (InterruptedException e) {
                interrupted.countDown();
              }
              return Verdict.refused("late");
            },
            request(DASHBOARD, "null", ""));

    // Then
    assertThat(response.path("allowed").asBoolean()).isTrue();
    assertThat(response.at("/warnings/0").asText())
        .contains("not validated yet", "timed out after");
    assertThat(count("Dashboard", "unchecked")).isEqualTo(1);
    interrupted.await();
  }

  @Test
  void shouldAdmitAResourceThatCannotBeValidated() {
    // When
    JsonNode known =
        respond(
            request -> {
              throw new WeirException(ErrorCode.UNAVAILABLE, "web is unavailable", "wait");
            },
            request(DASHBOARD, "null", ""));
    registry.clear();
    JsonNode defect =
        respond(
            request -> {
              throw new IllegalStateException("secret");
            },
            request(DASHBOARD, "null", ""));

    // Then
    assertThat(known.path("allowed").asBoolean()).isTrue();
    assertThat(known.at("/warnings/0").asText()).endsWith("web is unavailable; wait");
    assertThat(defect.path("allowed").asBoolean()).isTrue();
    assertThat(defect.at("/warnings/0").asText())
        .contains("IllegalStateException")
        .doesNotContain("secret");
  }

  static List<Arguments> othersThanSpecifications() {
    String one = "{'metadata':{'name':'a'},'spec':{'a':1}}";
    return List.of(
        Arguments.of(
            "finalizers", "{'metadata':{'name':'a','finalizers':['x']},'spec':{'a':1}}", one, ""),
        Arguments.of(
            "a deletion", "{'metadata':{'deletionTimestamp':'x'},'spec':{'a':2}}", one, ""),
        Arguments.of(
            "a status", "{'metadata':{'name':'a'},'spec':{'a':2}}", one, ",'subResource':'status'"),
        Arguments.of("a delete", "null", one, ""));
  }

  @ParameterizedTest
  @MethodSource("othersThanSpecifications")
  void shouldSkipValidationWithoutASpecChange(
      String description, String object, String old, String more) {
    AtomicBoolean called = new AtomicBoolean();

    JsonNode response =
        respond(
            request -> {
              called.set(true);
              return Verdict.refused(description);
            },
            request(object, old, more));

    assertThat(response.path("allowed").asBoolean()).isTrue();
    assertThat(called).isFalse();
  }

  @Test
  void shouldCountUnknownKindsUnderOneLabel() {
    AdmissionRequest other =
        AdmissionRequest.of(
                review("{'uid':'u','kind':{'group':'apps','kind':'Dashboard'},'object':{}}"))
            .orElseThrow();

    assertThat(respond(request -> Verdict.refused("x"), other).path("allowed").asBoolean())
        .isTrue();
    assertThat(count("other", "allowed")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'request':{'uid':'u'}}",
        "{'apiVersion':'admission.k8s.io/v1beta1','kind':'AdmissionReview','request':{'uid':'u'}}",
        "{'apiVersion':'admission.k8s.io/v1','kind':'AdmissionReview','request':{}}",
        "[]"
      })
  void shouldIgnoreMalformedReviews(String review) throws Exception {
    assertThat(AdmissionRequest.of(JSON.readTree(review.replace('\'', '"')))).isEmpty();
  }

  @Test
  void shouldFlattenAndTruncateWarnings() {
    String face = "\uD83D\uDE00";
    String warning =
        AdmissionReviewResponse.of(
                "u", Verdict.unchecked("one\n  two\r\nthree\t" + face.repeat(200)))
            .at("/response/warnings/0")
            .asText();

    assertThat(warning).contains("one; two; three ").endsWith(face + "…");
    assertThat(warning.length()).isLessThanOrEqualTo(AdmissionReviewResponse.WARNING_CHARS_MAX);
    assertThat(AdmissionReviewResponse.of("u", Verdict.ALLOWED).path("response").has("warnings"))
        .isFalse();
  }
}
