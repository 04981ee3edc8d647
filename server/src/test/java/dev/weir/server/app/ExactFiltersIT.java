package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.queue.Coordination;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that filters distinguish numbers that are equal as doubles or in a column's type. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class ExactFiltersIT {
  private static final String NINES = "0." + "9".repeat(37);
  private static final String SUM =
      "`measures`: [{`name`: `flags`, `aggregate`: `Sum`, `field`: `flag`}]";

  /** A selection, and the sum of the flags of the rows that it matches. */
  private record Case(String json, int flags) {}

  private static final List<Case> REQUESTS =
      List.of(
          filter("id", "`values`: [9007199254740993]", 2),
          filter("id", "`values`: [9007199254740993, 1.5]", 2),
          filter("id", "`values`: [9007199254740993.0]", 2),
          filter("id", "`values`: [`9007199254740993.4`, `2.5`]", 0),
          filter("id", "`values`: [`2.5`, `9007199254740993.0`, null], `exclude`: true", 5),
          filter("price", "`values`: [1234567890123456.51]", 2),
          filter("price", "`values`: [1234567890123456.5]", 1),
          filter("price", "`values`: [`1234567890123456.51`, `1.005`]", 2),
          filter("price-range", "`min`: 1234567890123456.51", 2),
          filter("part-range", "`min`: `" + NINES + "9`", 2),
          filter("part-range", "`min`: -5, `max`: 1", 7),
          filter("part-range", "`min`: 1", 0),
          filter("price-range", "`min`: 1e-30, `max`: 1e37", 7),
          filter("price-range", "`min`: 1.010000000000000000000000000001", 3),
          filter("id", "`values`: [3.0, 1e-30]", 4),
          filter("price", "`values`: [1234567890123456.51, 1e300]", 2),
          filter("ratio", "`values`: [0.30000000000000004, 1e300]", 6),
          filter("ratio", "`values`: [`0.3`, `1e300`]", 5),
          filter("tenth", "`values`: [0.1, 0.4, 1e300]", 5),
          filter("tenth", "`values`: [0.1], `exclude`: true", 14),
          new Case(
              "`crossFilters`: [{`chart`: `prices`, `mark`: {`values`: {`price`: 1234567890123456.51}}}]",
              2));

  private static final List<Case> CONDITIONS =
      List.of(
          new Case("`field`: `id`, `operator`: `In`, `values`: [`9007199254740992.4`, `3.0`]", 4),
          new Case("`field`: `id`, `operator`: `Range`, `min`: `9.007199254740993e15`", 2),
          new Case("`field`: `id`, `operator`: `Range`, `min`: `" + NINES + "`", 7),
          new Case("`field`: `part`, `operator`: `LessThan`, `values`: [`1e3`]", 7),
          new Case("`field`: `tenth`, `operator`: `Range`, `max`: `1e-1`", 1),
          new Case("`field`: `price`, `operator`: `In`, `values`: [1234567890123456.51]", 2),
          new Case("`field`: `price`, `operator`: `NotIn`, `values`: [`1234567890123456.501`]", 15),
          new Case("`field`: `part`, `operator`: `GreaterThan`, `values`: [`" + NINES + "8`]", 2));

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  @Test
  void shouldCompareEveryDigit() {
    TestingApi admin = new TestingApi(base, node.adminToken());
    TestingAccess access = new TestingAccess("digits", admin, meta, coordination.jobs());
    access.sql(
        """
        CREATE TABLE #_n AS SELECT flag, id, price, part::DECIMAL(38, 38) AS part, ratio::DOUBLE AS ratio,
          (flag / 10)::FLOAT AS tenth
        FROM (VALUES (1, 9007199254740992, 1234567890123456.50, '%1$s8', '0.3'),
          (2, 9007199254740993, 1234567890123456.51, '%1$s9', '0.30000000000000004'),
          (4, 3, 1.01, '0', '1e300'), (8, NULL, NULL, NULL, NULL)) t(flag, id, price, part, ratio)"""
            .formatted(NINES));
    String data = access.put(admin, "Dashboard", "#-n", json(spec())) + "/charts/total/data";

    assertSoftly(
        softly -> {
          for (Case each : REQUESTS) {
            softly
                .assertThat(flags(admin.post(data, json("{" + each.json() + "}"))))
                .as(each.json())
                .isEqualTo(each.flags());
          }
          for (Case each : CONDITIONS) {
            String query =
                "{`query`: {`table`: `#_n`, %s, `filters`: [{%s}]}}".formatted(SUM, each.json());
            softly
                .assertThat(
                    flags(admin.post("/api/v1/structured-queries/data", json(access.named(query)))))
                .as(each.json())
                .isEqualTo(each.flags());
          }
          String having =
              "{`query`: {`table`: `#_n`, `dimensions`: [{`field`: `flag`}], %s, `filters`: [{`measure`: `flags`, `operator`: `Range`, `min`: `4.%s1`}]}}"
                  .formatted(SUM, "0".repeat(40));
          softly
              .assertThat(
                  flags(admin.post("/api/v1/structured-queries/data", json(access.named(having)))))
              .isEqualTo(8);
          String huge = json("{`filters`: {`id`: {`values`: [1e999999999]}}}");
          softly.assertThat(admin.post(data, huge).body()).contains("scale of at most 400");
        });
  }

  private static Case filter(String name, String value, int flags) {
    return new Case("`filters`: {`%s`: {%s}}".formatted(name, value), flags);
  }

  private static String spec() {
    String filters =
        Stream.of("id", "price", "ratio", "tenth", "price-range", "part-range")
            .map(
                name ->
                    "{`name`: `%s`, `type`: `%s`, `targets`: [{`table`: `#_n`, `column`: `%s`}]}"
                        .formatted(
                            name,
                            name.endsWith("-range") ? "Range" : "Values",
                            name.replace("-range", "")))
            .collect(Collectors.joining(", "));
    return """
        `filters`: [%s], `charts`: [{`name`: `total`, `type`: `Table`, `sql`: `SELECT sum(flag) AS flags FROM #_n`},
        {`name`: `prices`, `type`: `Table`, `structuredQuery`: {`table`: `#_n`, `dimensions`: [{`field`: `price`}], %s}}]"""
        .formatted(filters, SUM);
  }

  private static int flags(HttpResponse<String> response) {
    return ok(response).at("/rows/0/0").asInt();
  }

  private static String json(String text) {
    return text.replace('`', '"');
  }
}
