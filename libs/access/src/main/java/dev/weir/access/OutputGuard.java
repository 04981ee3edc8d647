package dev.weir.access;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes access to stored query output, such as rows, error messages and images. A user may see
 * an output only if their current permissions would allow them to produce it. Every endpoint that
 * returns stored output calls this class. Thread-safe.
 */
public final class OutputGuard {
  /** Replaces the text of an error that the viewer may not see. */
  public static final String HIDDEN_ERROR =
      "The error message is hidden, because it may contain data that you may not read.";

  private static final String HINT =
      "Run the query again with your own permissions, or ask an administrator.";

  /** Maximum number of table and view names in one Resolve call to the meta service. */
  private static final int NAMES_MAX = 1_000;

  /**
   * The age up to which a listing compares entitlements. It hides older output instead, so that
   * opening a page does not resume a cluster.
   */
  private static final Duration LISTED_AGE_MAX = Duration.ofMinutes(1);

  /** The time that one listing may spend on checks for expired rows. */
  private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(10);

  private final MetaServiceBlockingStub meta;
  private final @Nullable EntitlementComparison entitlements;
  private final InstantSource clock;

  /** Creates a guard that hides an output after any commit to a table that its policies read. */
  public OutputGuard(MetaServiceBlockingStub meta) {
    this(meta, null, InstantSource.system());
  }

  /** Creates a guard that shows users their own output if such commits have revoked nothing. */
  public OutputGuard(
      MetaServiceBlockingStub meta, @Nullable QueryGateway gateway, InstantSource clock) {
    this.meta = meta;
    this.entitlements = gateway == null ? null : new EntitlementComparison(gateway);
    this.clock = clock;
  }

  /** Returns the checker for one request by {@code viewer}, which may list many outputs. */
  public Check forViewer(Caller viewer) {
    return new Check(viewer, true);
  }

  /** Returns the checker for a request that fetches one result or file. */
  public Check forFetch(Caller viewer) {
    return new Check(viewer, false);
  }

  /** Checks access during one request, caching the resolved relations. Not thread-safe. */
  public final class Check {
    private final Caller viewer;
    private final boolean listing;
    private final Map<TableName, Relation> resolved = new HashMap<>();
    private final Map<TableName, Optional<Relation>> withSchemas = new HashMap<>();
    private final long createdMillis = clock.millis();
    private boolean clusterUnavailable;

    private Check(Caller viewer, boolean listing) {
      this.listing = listing;
      this.viewer = viewer;
    }

    /**
     * Returns whether the viewer's current permissions would allow them to produce the stored
     * output.
     *
     * @param access the permissions recorded with the output; if null, only administrators may see
     *     the output
     * @throws WeirException UNAVAILABLE
     */
    public boolean allows(@Nullable OutputAccess access) {
      return allows(access, false, 0);
    }

    /** Like {@link #allows}, for a result or file that may be the viewer's own. */
    public boolean allows(@Nullable OutputAccess access, String producerId, long endEpochMillis) {
      boolean recent = clock.millis() - endEpochMillis < LISTED_AGE_MAX.toMillis();
      return allows(access, (recent || !listing) && viewer.id().equals(producerId), endEpochMillis);
    }

    private boolean allows(@Nullable OutputAccess access, boolean compare, long endMillis) {
      if (viewer.admin()) {
        return true;
      }
      if (access == null || (access.producer() != null && !access.producer().matches(viewer))) {
        return false;
      }
      resolve(access.sources().stream().map(OutputGuard::name).toList());
      return access.sources().stream().allMatch(source -> mayRead(source, compare, endMillis));
    }

    /**
     * Like {@link #allows}, for a query result. A result stored by an earlier release records only
     * table names, not permissions. It is visible only to the user who ran the query, and only
     * while that user can read all of its tables.
     *
     * @param producerId the user who ran the query
     */
    public boolean allows(QueryStatus status, String producerId) {
      if (status.access() != null || viewer.admin()) {
        long endMillis = status.submittedEpochMillis() + status.stats().totalMicros() / 1_000;
        // A comparison could have to wait for the running query's slot.
        return listing && !status.state().isFinal()
            ? allows(status.access(), false, clock.millis())
            : allows(status.access(), producerId, endMillis);
      }
      return viewer.id().equals(producerId)
          && allowsTables(status.stats().tables().stream().map(PinnedTable::name).toList());
    }

    /**
     * Returns whether the viewer may read every column that these tables have ever had.
     *
     * @param tables as {@code namespace.table}
     */
    public boolean allowsTables(List<String> tables) {
      List<TableName> names = tables.stream().map(OutputGuard::name).toList();
      resolve(names);
      return names.stream()
          .map(resolved::get)
          .allMatch(table -> isSelectable(table) && mayReadColumns(table, null));
    }

    /** Returns the error, with its message hidden if the viewer may not see it. */
    public ErrorBody.Detail redact(ErrorBody.Detail error, @Nullable OutputAccess access) {
      return allows(access) ? error : hidden(error);
    }

    private boolean mayRead(OutputAccess.Source source, boolean compare, long endMillis) {
      Relation relation = resolved.get(name(source));
      if (relation == null || !isSelectable(relation)) {
        return false;
      }
      String restriction = OutputAccess.Source.restrictionOf(relation.getPolicy());
      return relation.getUuid().equals(source.uuid())
          && mayReadColumns(relation, source.version())
          && (restriction.isEmpty()
              || restriction.equals(source.restriction())
              || (compare && retainsEntitlements(relation, source)))
          && isUnexpired(relation, source.snapshots(), endMillis);
    }

    private boolean isUnexpired(
        Relation relation, OutputAccess.@Nullable Snapshots read, long endMillis) {
      OutputAccess.Start start = read == null ? null : read.start();
      Instant end =
          Instant.ofEpochMilli(Math.max(endMillis, start == null ? 0 : start.epochMillis()));
      Instant now = clock.instant();
      if (!OutputExpiry.isPossible(relation.getPolicy(), start, end, now)) {
        return true;
      }
      long remainingMillis = createdMillis + LISTING_TIMEOUT.toMillis() - now.toEpochMilli();
      UnaryOperator<QueryRequest> limits =
          query ->
              listing ? query.withOnlyIfRunning(true).withTimeoutMillis(remainingMillis) : query;
      return start != null
          && (!listing || remainingMillis > 0)
          && compare(check -> check.isUnexpired(viewer.tenant(), relation, read, end, now, limits));
    }

    private boolean retainsEntitlements(Relation relation, OutputAccess.Source source) {
      // The part after the slash stands for the snapshots that the policy's subqueries read.
      String hash = relation.getPolicy().getHash();
      int slash = hash.indexOf('/');
      boolean samePolicy = slash > 0 && hash.regionMatches(0, source.restriction(), 0, slash + 1);
      return samePolicy
          && source.snapshots() != null
          && compare(check -> check.isRetained(viewer.tenant(), relation, source.snapshots()));
    }

    private boolean compare(Predicate<EntitlementComparison> comparison) {
      if (entitlements == null || clusterUnavailable) {
        return false;
      }
      try {
        return comparison.test(entitlements);
      } catch (WeirException unavailable) {
        if (!listing) {
          throw unavailable;
        }
        clusterUnavailable = true;
        return false;
      }
    }

    /** An output without a version may have been read with any schema of the relation. */
    private boolean mayReadColumns(Relation relation, OutputAccess.@Nullable Version version) {
      // The relation that stands for a Connection's native queries has no schema.
      if (relation.getMetadataLocation().isEmpty()
          || (version != null && version.matches(relation))
          || showsDroppedColumns(relation)) {
        return true;
      }
      return withSchemas
          .computeIfAbsent(relation.getName(), this::findWithSchemas)
          .filter(now -> now.getUuid().equals(relation.getUuid()))
          .map(Relation::getNarrowedSchemaIdsList)
          .filter(
              narrowed ->
                  version == null ? narrowed.isEmpty() : !narrowed.contains(version.schemaId()))
          .isPresent();
    }

    /** Unreadable metadata hides the relation's output, instead of failing a whole listing. */
    private Optional<Relation> findWithSchemas(TableName name) {
      try {
        return Optional.of(
            meta.resolve(request().addNames(name).setWithNarrowedSchemas(true).build())
                .getRelations(0));
      } catch (StatusRuntimeException e) {
        WeirException failure = MetaErrors.fromStatus(e);
        if (failure.code() == ErrorCode.UNAVAILABLE) {
          throw failure;
        }
        return Optional.empty();
      }
    }

    private ResolveRequest.Builder request() {
      return Scopes.resolve(viewer.withSession(null).withTransaction(null));
    }

    private void resolve(List<TableName> names) {
      List<TableName> missing =
          names.stream().filter(name -> !resolved.containsKey(name)).distinct().toList();
      for (int from = 0; from < missing.size(); from += NAMES_MAX) {
        ResolveRequest request =
            request()
                .addAllNames(missing.subList(from, Math.min(missing.size(), from + NAMES_MAX)))
                .build();
        try {
          meta.resolve(request)
              .getRelationsList()
              .forEach(relation -> resolved.put(relation.getName(), relation));
        } catch (StatusRuntimeException e) {
          throw MetaErrors.fromStatus(e);
        }
      }
    }
  }

  /** Returns the error with its code but with its message hidden. */
  public static ErrorBody.Detail hidden(ErrorBody.Detail error) {
    return new ErrorBody.Detail(
        error.code(), HIDDEN_ERROR, HINT, null, null, null, error.queryId());
  }

  /**
   * Returns the PERMISSION_DENIED error for a viewer who requests stored rows or a file that they
   * may not see.
   */
  public static WeirException denied() {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "You may no longer read this result: your permissions have changed, or a table "
            + "was dropped, was renamed or lost a column. A commit to a table that your row filter or mask reads can also count as a change of permissions, and so can the passing of time if it uses the clock.",
        HINT);
  }

  /** Returns whether time travel shows the viewer the table's dropped columns. */
  private static boolean showsDroppedColumns(Relation relation) {
    return relation.getKind() == RelationKind.TABLE
        && relation.getPolicy().getPrivilegesList().contains(Privilege.ALTER)
        && relation.getPolicy().getColumnMasksCount() == 0;
  }

  private static boolean isSelectable(@Nullable Relation relation) {
    return relation != null && relation.getPolicy().getPrivilegesList().contains(Privilege.SELECT);
  }

  private static TableName name(OutputAccess.Source source) {
    return TableName.newBuilder()
        .addAllNamespace(source.namespace())
        .setName(source.name())
        .build();
  }

  private static TableName name(String qualified) {
    List<String> levels = List.of(qualified.split("\\.", -1));
    return TableName.newBuilder()
        .addAllNamespace(levels.subList(0, levels.size() - 1))
        .setName(levels.getLast())
        .build();
  }
}
