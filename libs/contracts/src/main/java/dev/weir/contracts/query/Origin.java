package dev.weir.contracts.query;

import org.jspecify.annotations.Nullable;

/**
 * The source of a query, used to attribute its cost to the object that caused it.
 *
 * @param kind the kind of source
 * @param name {@code namespace/name} of the dashboard, notebook or report; null for ad hoc queries
 * @param part the chart or cell; null if the query belongs to the whole object
 */
public record Origin(Kind kind, @Nullable String name, @Nullable String part) {

  /**
   * The origin of the chart builder's previews, which the query history does not list. It has no
   * kind of its own, because gateways of earlier releases reject an unknown kind.
   */
  public static final Origin PREVIEW = new Origin(Kind.REST, null, "preview");

  /**
   * The origin of the statements of PostgreSQL clients. It shares its kind with the other protocol
   * of SQL drivers, because the pods of earlier releases cannot read a new kind from the history.
   */
  public static final Origin POSTGRES = new Origin(Kind.FLIGHT_SQL, null, "postgres");

  /** The origin of the statements that Weir generates for a page for which a user waits. */
  public static final Origin WEB = new Origin(Kind.SYSTEM, null, "web");

  /**
   * The origin of the statements that MCP tools run. It has no kind of its own, because gateways of
   * earlier releases reject an unknown kind.
   */
  public static final Origin MCP = new Origin(Kind.REST, null, "mcp");

  /** The origin with which an export asks for {@link StatementDescription#resultKey}. */
  public static final Origin EXPORT = new Origin(Kind.REST, null, "export");

  /** The kinds of origin. */
  public enum Kind {
    DASHBOARD,
    NOTEBOOK,
    REPORT,
    CONSOLE,
    CLI,
    REST,
    FLIGHT_SQL,
    /** A background job. The origin's name is the job ID. */
    JOB,
    SYSTEM
  }

  /**
   * Returns an origin that has only a kind, for a query that belongs to no dashboard, notebook or
   * report.
   */
  public static Origin of(Kind kind) {
    return new Origin(kind, null, null);
  }
}
