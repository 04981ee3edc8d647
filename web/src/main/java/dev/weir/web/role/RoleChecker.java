package dev.weir.web.role;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.sql.PolicySubqueries;
import dev.weir.sql.PolicyValues;
import dev.weir.sql.SqlText;
import dev.weir.web.api.access.RoleCheck;
import dev.weir.web.api.access.RoleCheck.GrantCheck;
import dev.weir.web.api.access.RoleRequest;
import dev.weir.web.session.Administrators;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a role's row filters and masks against the current tables. An invalid policy closes its
 * table to the role's members, so the editor checks before it saves. Thread-safe.
 */
public final class RoleChecker {
  /** The limit of a WarehouseRole resource. */
  private static final int GRANTS_MAX = 200;

  /** The number of tables that are checked for one grant on a namespace. */
  private static final int TABLES_MAX = 50;

  /** The time that one check may spend on counting rows. */
  private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(15);

  private static final Set<ErrorCode> TRANSIENT =
      Set.of(ErrorCode.UNAVAILABLE, ErrorCode.DEADLINE_EXCEEDED, ErrorCode.QUEUE_FULL);

  private final MetaServiceCalls meta;
  private final QueryGateway gateway;
  private final ModelExposure exposure;

  public RoleChecker(MetaServiceCalls meta, QueryGateway gateway, ModelExposure exposure) {
    this.exposure = exposure;
    this.meta = meta;
    this.gateway = gateway;
  }

  /**
   * Checks every grant of a role.
   *
   * @throws WeirException PERMISSION_DENIED; BAD_REQUEST if the request is malformed
   */
  public RoleCheck check(Caller caller, String name, @Nullable RoleRequest request) {
    Administrators.require(caller, "manage roles");
    Role role = RoleMessages.toMessage(caller.tenant(), name, request);
    List<Grant> grants = role.getGrantsList();
    if (grants.size() > GRANTS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The role has more than " + GRANTS_MAX + " grants.",
          "Grant namespaces instead of tables, or split the role.");
    }
    ListRelationsResponse catalog =
        meta.call(
            stub ->
                stub.listRelations(
                    ListRelationsRequest.newBuilder()
                        .setTenant(caller.tenant())
                        .setPrincipal(caller.principal())
                        .build()));
    long deadline = System.nanoTime() + COUNT_TIMEOUT.toNanos();
    return new RoleCheck(
        grants.stream()
            .map(grant -> new Check(caller, grant, catalog, deadline).run(grants))
            .toList(),
        exposure.list(caller, role));
  }

  static boolean covers(String object, String name) {
    String plain = unquoted(object);
    return object.equals("*") || name.equals(plain) || name.startsWith(plain + ".");
  }

  /** Returns whether the subquery of a policy can read the relation with this qualified name. */
  static boolean isOwnTable(ListRelationsResponse catalog, String name) {
    return catalog.getRelationsList().stream()
        .anyMatch(
            relation ->
                relation.getKind() == RelationKind.TABLE
                    && dotted(relation.getName()).equalsIgnoreCase(unquoted(name)));
  }

  static String unquoted(String object) {
    return object.replace("\"", "");
  }

  static String dotted(TableName table) {
    return unquoted(String.join(".", table.getNamespaceList()) + "." + table.getName());
  }

  private static String sqlName(TableName table) {
    return SqlText.table(table.getNamespaceList().toArray(String[]::new), table.getName());
  }

  private static List<String> levels(TableName table) {
    return Stream.concat(table.getNamespaceList().stream(), Stream.of(table.getName())).toList();
  }

  private static String from(TableName table, String qualifiedExpression) {
    return sqlName(table)
        + (PolicySubqueries.occurIn(qualifiedExpression) ? " AS " + PolicySubqueries.ROW : "");
  }

  static boolean isRestricted(Grant grant) {
    return !grant.getRowFilter().isBlank() || grant.getColumnMasksCount() > 0;
  }

  /** The check of one grant. Not thread-safe. */
  private final class Check {
    private final Caller caller;
    private final Grant grant;
    private final ListRelationsResponse catalog;
    private final long deadlineNanos;
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private @Nullable Long visibleRows;
    private @Nullable Long totalRows;

    Check(Caller caller, Grant grant, ListRelationsResponse catalog, long deadlineNanos) {
      this.catalog = catalog;
      this.caller = caller;
      this.grant = grant;
      this.deadlineNanos = deadlineNanos;
    }

    GrantCheck run(List<Grant> all) {
      List<TableName> tables =
          catalog.getRelationsList().stream()
              .map(relation -> relation.getName())
              .filter(table -> covers(grant.getObject(), dotted(table)))
              .toList();
      if (tables.isEmpty()) {
        warnings.add("No table matches " + grant.getObject() + " yet.");
      }
      if (isRestricted(grant)) {
        warnings.addAll(WritableSources.listWarnings(grant, all, catalog));
        // The views that store macros, types and sequences have no rows.
        checkPolicies(
            tables.stream().filter(table -> !MacroNames.isStored(table.getName())).toList());
      }
      return new GrantCheck(problems, warnings, visibleRows, totalRows);
    }

    private void checkPolicies(List<TableName> tables) {
      String filter = grant.getRowFilter();
      PolicySyntax.findProblem(filter)
          .ifPresent(problem -> problems.add("The row filter is not valid: " + problem + "."));
      new TreeMap<>(grant.getColumnMasksMap())
          .forEach(
              (column, mask) ->
                  PolicySyntax.findProblem(mask)
                      .ifPresent(
                          problem ->
                              problems.add(
                                  "The mask of " + column + " is not valid: " + problem + ".")));
      tables.stream()
          .limit(TABLES_MAX)
          .takeWhile(table -> problems.isEmpty())
          .forEach(this::checkOn);
      if (tables.size() > TABLES_MAX) {
        warnings.add(
            "Only the first " + TABLES_MAX + " of " + tables.size() + " tables were checked.");
      }
      if (tables.size() == 1
          && problems.isEmpty()
          && !filter.isBlank()
          && !PolicyValues.isPersonal(filter)) {
        countRows(tables.getFirst());
      }
    }

    private void checkOn(TableName table) {
      if (!grant.getRowFilter().isBlank()) {
        checkExpression("The row filter", table, grant.getRowFilter(), "1", "");
      }
      new TreeMap<>(grant.getColumnMasksMap())
          .forEach(
              (column, mask) ->
                  checkExpression(
                      "The mask of " + column, table, mask, SqlText.name(column), " IS NULL"));
    }

    /** Both kinds of expression are bound in WHERE, which rejects aggregates and windows. */
    private void checkExpression(
        String subject, TableName table, String expression, String selected, String test) {
      String bound = PolicySubqueries.qualify(PolicyValues.withNulls(expression), levels(table));
      try {
        var unused =
            gateway.describe(
                request(
                    "SELECT %s FROM %s WHERE (%s%n)%s"
                        .formatted(selected, from(table, bound), bound, test),
                    0));
        if (PolicySubqueries.occurIn(bound)) {
          checkSubqueries(subject, table, bound);
        }
        for (String name : PolicySyntax.userNames(bound)) {
          if (!hasColumn(table, name)) {
            problems.add(
                subject + " cannot use " + name + ": write current_user for the user's name.");
          }
        }
      } catch (WeirException e) {
        if (TRANSIENT.contains(e.code())) {
          warnings.add(subject + " could not be checked: " + e.getMessage());
        } else {
          problems.add(subject + " does not fit " + dotted(table) + ": " + e.getMessage());
        }
      }
    }

    private void checkSubqueries(String subject, TableName table, String bound) {
      var unused = gateway.describe(request(PolicySubqueries.scopeCheck(bound, sqlName(table)), 0));
      PolicySubqueries.tables(bound).stream()
          .filter(source -> !isOwnTable(catalog, String.join(".", source)))
          .forEach(
              source ->
                  problems.add(
                      "%s cannot read %s: a subquery reads only the warehouse's own tables, not views."
                          .formatted(subject, String.join(".", source))));
    }

    private boolean hasColumn(TableName table, String name) {
      return gateway.describe(request("SELECT * FROM " + sqlName(table), 0)).columns().stream()
          .anyMatch(column -> column.name().equalsIgnoreCase(name));
    }

    /** Also finds the values that fail only when they are converted, such as an invalid date. */
    private void countRows(TableName table) {
      String filter = PolicySubqueries.qualify(grant.getRowFilter(), levels(table));
      String sql =
          "SELECT count(*) FILTER (WHERE (%s%n)), count(*) FROM %s"
              .formatted(filter, from(table, filter));
      long millis = Math.max(1, Duration.ofNanos(deadlineNanos - System.nanoTime()).toMillis());
      try {
        JsonNode counts =
            gateway.runForJson(request(sql, millis)).readJsonRows(JsonMappers.STRICT, 1).path(0);
        visibleRows = counts.path(0).asLong();
        totalRows = counts.path(1).asLong();
        if (visibleRows == 0 && totalRows > 0) {
          warnings.add("No row matches the row filter.");
        }
      } catch (WeirException e) {
        if (e.code() == ErrorCode.VALUE_ERROR || e.code() == ErrorCode.TYPE_MISMATCH) {
          problems.add("The row filter fails on " + dotted(table) + ": " + e.getMessage());
        } else {
          warnings.add("The rows could not be counted: " + e.getMessage());
        }
      }
    }

    private QueryRequest request(String sql, long timeoutMillis) {
      return QueryRequest.of(caller, sql, Origin.WEB).withTimeoutMillis(timeoutMillis);
    }
  }
}
