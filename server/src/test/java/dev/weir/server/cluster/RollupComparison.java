package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs each query on a compute node with rollups and on a node without, over the same tables. */
final class RollupComparison implements AutoCloseable {
  private static final int SHOWN_LINES_MAX = 3;
  private static final int IGNORED_BITS = 12;

  final TestingQueryRunner with;
  final TestingQueryRunner without;

  /** The user whose privileges {@link #grant} defines. */
  final Caller reader = TestingCallers.user("default", "reader", "Reader", "readers");

  private final TestingRestWarehouse warehouse;
  private final CollectorRegistry metrics = new CollectorRegistry();
  private final List<String> differences = new ArrayList<>();

  /** How the node with rollups processed a query. */
  enum Outcome {
    ROLLUP,
    SCAN,
    ERROR
  }

  RollupComparison(Path root) throws IOException, InterruptedException {
    warehouse = DynamicTableIT.newWarehouse(root);
    with =
        warehouse.startCluster(
            metrics, config -> config.withCaches(config.caches().withRollupRowsMin(0)));
    without =
        warehouse.startGateway(
            config -> config.withCaches(config.caches().withRollupBytesMax(0).withHotBytesMax(0)));
    without.run("CREATE USER reader");
    without.run("CREATE USER second");
  }

  /** Replaces the reader's grants. */
  void grant(Grant.Builder... grants) {
    Role.Builder role =
        Role.newBuilder()
            .setTenant("default")
            .setName("readers")
            .addMembers("reader")
            .addMembers("second");
    Stream.of(grants).forEach(grant -> role.addGrants(grant.addPrivileges(Privilege.SELECT)));
    var unused = warehouse.meta().putRole(role.build());
  }

  /**
   * Records any difference in column names, types, values or error codes.
   *
   * @param ordered whether the query defines the order of all rows
   */
  Outcome compare(QueryRequest request, boolean ordered) {
    // The metric also counts queries under a row filter, whose statistics omit the rollup.
    double before = hits();
    Result actual = Result.of(with, request, ordered);
    Result expected = Result.of(without, request, ordered);
    if (!actual.lines().equals(expected.lines())) {
      differences.add(
          "%s%n  as %s in %s, %s, parameters %s, filters %s%n  only with rollups: %s%n  only without: %s%n"
              .formatted(
                  request.sql(),
                  request.caller().principal(),
                  request.timeZone(),
                  request.dialect(),
                  request.parameters(),
                  request.filters(),
                  actual.describeExcess(expected),
                  expected.describeExcess(actual)));
    }
    if (!actual.error().isEmpty()) {
      return Outcome.ERROR;
    }
    return hits() > before ? Outcome.ROLLUP : Outcome.SCAN;
  }

  /** Fails if a difference has been recorded since the last call. */
  void assertNoDifference(Object context) {
    List<String> found = List.copyOf(differences);
    differences.clear();
    assertThat(found).as("%s", context).isEmpty();
  }

  private double hits() {
    return metrics.getSampleValue("weir_rollup_hits_total");
  }

  /** The columns and rows of a query, or its error code and message. */
  private record Result(List<String> lines, String error) {
    static Result of(TestingQueryRunner runner, QueryRequest request, boolean ordered) {
      try {
        QueryHandle query = runner.run(request.withoutCache());
        List<ResultColumn> columns = query.status().columns();
        Stream<String> rows =
            InternalJson.read(
                    JsonMappers.EXACT_DECIMALS, TestingQueryRunner.json(query), JsonNode.class)
                .valueStream()
                .map(row -> render(row, columns));
        return new Result(
            Stream.concat(Stream.of(columns.toString()), ordered ? rows : rows.sorted()).toList(),
            "");
      } catch (WeirException e) {
        return new Result(List.of(e.code().name()), String.valueOf(e.getMessage()));
      }
    }

    private static String render(JsonNode row, List<ResultColumn> columns) {
      return IntStream.range(0, row.size())
          .mapToObj(i -> render(row.get(i), columns.get(i).type()))
          .toList()
          .toString();
    }

    /** Rounds a double, because the last bit of an average depends on DuckDB's plan. */
    private static String render(JsonNode value, String type) {
      if (!type.equals("DOUBLE") || !value.isNumber()) {
        return value.toString();
      }
      double step = Math.scalb(Math.ulp(value.asDouble()), IGNORED_BITS);
      return Double.toString(Math.rint(value.asDouble() / step) * step);
    }

    String describeExcess(Result other) {
      List<String> excess = new ArrayList<>(lines);
      other.lines.forEach(excess::remove);
      return excess.stream().limit(SHOWN_LINES_MAX).toList() + " " + error;
    }
  }

  @Override
  public void close() throws Exception {
    warehouse.close();
  }
}
