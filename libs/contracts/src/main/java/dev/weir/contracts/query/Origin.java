package dev.weir.contracts.query;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The source of a query, used to attribute its cost to the object that caused it.
 *
 * @param kind the kind of source
 * @param name {@code namespace/name} of the dashboard, notebook or report; null for ad hoc queries
 * @param part the chart or cell; null if the query belongs to the whole object
 */
public record Origin(Kind kind, @Nullable String name, @Nullable String part) {
  public static final Origin POSTGRES = of(Kind.POSTGRES);
  public static final Origin MCP = of(Kind.MCP);
  public static final Origin PREVIEW = of(Kind.PREVIEW);
  public static final Origin WEB = of(Kind.WEB);
  public static final Origin EXPORT = of(Kind.EXPORT);

  /** The kinds of origin. Their names are stored, in at most 16 characters. */
  public enum Kind {
    DASHBOARD,
    NOTEBOOK,
    REPORT,
    CONSOLE,
    CLI,
    REST,
    FLIGHT_SQL,
    /** A client of the PostgreSQL protocol. */
    POSTGRES,
    /** An MCP tool. */
    MCP,
    /** A preview in an editor, which the list of a user's recent queries omits. */
    PREVIEW,
    /** A statement that Weir generates for a page for which a user waits. */
    WEB,
    /** An export that asks for {@link StatementDescription#resultKey}. Its query runs as a job. */
    EXPORT,
    /** A background job. The origin's name is the job ID. */
    JOB,
    SYSTEM;

    /** Returns whether the client is a SQL driver, which has a session and typed parameters. */
    public boolean isDriver() {
      return this == FLIGHT_SQL || this == POSTGRES;
    }

    /**
     * Returns the kind of which this kind is stored as a part, or else this kind. The pods of two
     * releases share the history, and fail on an unknown kind, so a new kind needs a general one.
     */
    public Kind general() {
      return switch (this) {
        case POSTGRES -> FLIGHT_SQL;
        case MCP, PREVIEW, EXPORT -> REST;
        case WEB -> SYSTEM;
        case DASHBOARD, NOTEBOOK, REPORT, CONSOLE, CLI, REST, FLIGHT_SQL, JOB, SYSTEM -> this;
      };
    }

    private String asPart() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Accepts the {@linkplain #storedPart stored form}. */
  public Origin {
    if (name == null && part != null) {
      for (Kind specific : Kind.values()) {
        if (specific.general() == kind && specific != kind && specific.asPart().equals(part)) {
          kind = specific;
          part = null;
          break;
        }
      }
    }
  }

  /** Returns the part that is stored with the {@linkplain Kind#general general kind}. */
  public @Nullable String storedPart() {
    return kind.general() == kind ? part : kind.asPart();
  }

  /**
   * Returns an origin that has only a kind, for a query that belongs to no dashboard, notebook or
   * report.
   */
  public static Origin of(Kind kind) {
    return new Origin(kind, null, null);
  }
}
