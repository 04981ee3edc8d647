package dev.weir.web.chart;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.validation.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates a resource's statements through the gateway and determines their result columns,
 * without running them. Use one instance per resource. Not thread-safe.
 */
public final class QueryChecks {
  private static final String SELECT = "SELECT";

  private final Function<QueryRequest, StatementDescription> describer;
  private final Caller caller;
  private final String namespace;
  private final Origin origin;
  private final Map<String, Optional<StatementDescription>> described = new HashMap<>();
  private final List<Problem> problems = new ArrayList<>();
  private final TreeSet<String> relations = new TreeSet<>();

  /**
   * Creates the checks.
   *
   * @param describer describes a statement through the gateway
   * @param namespace namespace for unqualified table names
   * @param cluster selects the SQL dialect; null for the default cluster
   */
  public QueryChecks(
      Function<QueryRequest, StatementDescription> describer,
      Caller caller,
      String namespace,
      @Nullable ObjectRef cluster,
      Origin origin) {
    this.describer = onCluster(describer, cluster);
    this.caller = caller;
    this.namespace = namespace;
    this.origin = origin;
  }

  /**
   * Returns a describer that uses the dialect of a cluster. A resource may be applied before its
   * cluster exists, and is then described for the default cluster.
   */
  public static Function<QueryRequest, StatementDescription> onCluster(
      Function<QueryRequest, StatementDescription> describer, @Nullable ObjectRef cluster) {
    if (cluster == null) {
      return describer;
    }
    return request -> {
      try {
        return describer.apply(request.withCluster(cluster.name()));
      } catch (WeirException e) {
        if (e.code() != ErrorCode.BAD_REQUEST) {
          throw e;
        }
        return describer.apply(request);
      }
    };
  }

  /**
   * Returns the description of a statement, including its result columns. If the statement is
   * invalid, returns empty and records a problem at {@code path}. A statement that occurs several
   * times is reported only once.
   *
   * @param owner human-readable name of the chart or cell that contains the statement, such as
   *     {@code chart "late"}
   * @throws WeirException if the gateway fails for a reason unrelated to the resource
   */
  public Optional<StatementDescription> describe(String path, String owner, String sql) {
    Optional<StatementDescription> before = described.get(sql);
    if (before != null) {
      return before;
    }
    Optional<StatementDescription> description = describeUncached(path, owner + ": ", sql, false);
    described.put(sql, description);
    return description;
  }

  /** Like {@link #describe}, for a statement that is compiled from a structured query. */
  public Optional<StatementDescription> describeCompiled(
      String path, String owner, Supplier<String> compile) {
    try {
      return describeUncached(path, owner + ": ", compile.get(), true);
    } catch (WeirException e) {
      problems.add(toProblem(path, owner + ": ", e));
      return Optional.empty();
    }
  }

  /**
   * Converts the failure of a statement to a problem of its resource.
   *
   * @throws WeirException the failure itself, if it is unrelated to the resource
   */
  public static Problem toProblem(String path, String prefix, WeirException failure) {
    if (failure.code().httpStatus() >= 500 || failure.code() == ErrorCode.UNAUTHENTICATED) {
      throw failure;
    }
    Problem problem = Problem.of(path, prefix + failure.getMessage(), failure.hint());
    return isMissing(failure.code()) ? problem.withMissingTable() : problem;
  }

  /** Returns the problems found so far. */
  public List<Problem> problems() {
    return problems;
  }

  /**
   * Returns the sorted {@code namespace.table} names of the relations that valid statements read.
   */
  public List<String> relations() {
    return List.copyOf(relations);
  }

  private Optional<StatementDescription> describeUncached(
      String path, String owner, String sql, boolean generated) {
    try {
      StatementDescription description =
          describer.apply(QueryRequest.of(caller, sql, origin).withDefaultNamespace(namespace));
      if (!description.kind().equals(SELECT)) {
        problems.add(
            Problem.of(
                path,
                owner + "expected a query but found " + description.kind(),
                "use a SELECT statement"));
        return Optional.empty();
      }
      relations.addAll(description.tables());
      // The columns are unknown while the statement's Trino cluster is not running.
      return description.columns().isEmpty() ? Optional.empty() : Optional.of(description);
    } catch (WeirException e) {
      Problem problem =
          e.code() == ErrorCode.PERMISSION_DENIED && isClusterDenied()
              ? new Problem(
                  null, clusterPath(path), String.valueOf(e.getMessage()), e.hint(), e.code())
              : toProblem(path, owner + (generated ? "" : position(e)), e);
      if (!problems.contains(problem)) {
        problems.add(problem);
      }
      return Optional.empty();
    }
  }

  private static String clusterPath(String queryPath) {
    return (queryPath.startsWith("spec.dynamic.") ? "spec.dynamic" : "spec") + ".computeClusterRef";
  }

  /** A query without tables needs no permission other than the use of its cluster. */
  private boolean isClusterDenied() {
    try {
      // With the cache, the query is a health check, which needs no grant.
      var unused = describer.apply(QueryRequest.of(caller, "SELECT 1", origin).withoutCache());
      return false;
    } catch (WeirException e) {
      return e.code() == ErrorCode.PERMISSION_DENIED;
    }
  }

  private static boolean isMissing(ErrorCode code) {
    // Like a table, a missing model may be applied a moment later.
    return code == ErrorCode.TABLE_NOT_FOUND
        || code == ErrorCode.RESOURCE_NOT_FOUND
        || code == ErrorCode.NAMESPACE_NOT_FOUND;
  }

  private static String position(WeirException failure) {
    SourcePosition at = failure.position();
    return at == null ? "" : "line " + at.line() + ", column " + at.column() + ": ";
  }
}
