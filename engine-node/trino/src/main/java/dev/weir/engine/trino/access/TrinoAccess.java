package dev.weir.engine.trino.access;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.SnapshotPolicy;
import dev.weir.engine.session.QueryContext;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Authorizes queries on Trino. A query receives credentials that describe its {@link Resolution},
 * and Trino presents them to the {@link TrinoEndpoint} of any gateway. Trino has no credentials of
 * its own for Weir. Thread-safe.
 */
public final class TrinoAccess {
  /** How long credentials outlive a query's deadline, to allow for the clocks of other gateways. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

  private static final Duration MONITOR_LIFETIME = Duration.ofMinutes(5);

  /** The coordinator accepts 2 MB of request headers. */
  private static final int USER_CHARS_MAX = 500_000;

  /** A gateway accepts 32 KB of request headers. */
  private static final int CATALOG_TOKEN_CHARS_MAX = 30_000;

  /** Trino 476 reads neither the deletion vectors nor the default values of format 3. */
  private static final int FORMAT_VERSION_MAX = 2;

  private final GrantCipher<QueryGrant> queries;
  private final GrantCipher<CatalogGrant> catalogs;
  private final PolicyTranslator translator;
  private final ForeignFileCheck foreignFiles;
  private final TrinoEndpoint endpoint;
  private final EnforcementProbe probe = new EnforcementProbe(this::shortLivedIdentity);

  private TrinoAccess(ComponentToken token, StatementParser parser, IcebergMetadataCache metadata) {
    InstantSource clock = InstantSource.system();
    this.queries = new GrantCipher<>(token, "trino-query-1", QueryGrant.class, clock);
    this.catalogs = new GrantCipher<>(token, "trino-catalog-1", CatalogGrant.class, clock);
    this.translator = new PolicyTranslator(parser);
    this.foreignFiles = new ForeignFileCheck(metadata.io());
    this.endpoint = new TrinoEndpoint(queries, catalogs, metadata);
  }

  /** Creates an instance whose credentials are valid on all gateways that accept {@code token}. */
  public static TrinoAccess of(
      ComponentToken token, StatementParser parser, IcebergMetadataCache metadata) {
    return new TrinoAccess(token, parser, metadata);
  }

  /** Creates an instance that accepts only its own credentials, for standalone mode. */
  public static TrinoAccess ofProcess(StatementParser parser, IcebergMetadataCache metadata) {
    byte[] secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    return of(ComponentToken.of(HexFormat.of().formatHex(secret)), parser, metadata);
  }

  /**
   * Returns credentials that read the tables of a resolution until the query's deadline. A table
   * that is resolved with {@link Pin#NOW} needs no version clause; all others do.
   *
   * @param sessionProperties the names of the session properties that the caller sends to Trino
   * @throws WeirException PERMISSION_DENIED if a policy cannot be translated or a table references
   *     files outside its location; STATEMENT_NOT_SUPPORTED if Trino cannot read a table
   */
  public TrinoIdentity open(
      QueryContext context, Resolution resolution, Set<String> sessionProperties) {
    Map<TrinoName, List<ResolvedTable>> versionsByName = new LinkedHashMap<>();
    for (ResolvedTable table : resolution.tables()) {
      versionsByName.computeIfAbsent(TrinoName.of(table.name()), n -> new ArrayList<>()).add(table);
    }
    List<QueryGrant.Table> policies = new ArrayList<>();
    List<CatalogGrant.Table> tables = new ArrayList<>();
    versionsByName.forEach(
        (name, versions) -> {
          requireReadable(versions);
          requireUnambiguousColumns(versions);
          policies.add(new QueryGrant.Table(name, translator.translate(versions)));
          versions.forEach(foreignFiles::require);
          tables.add(pin(name, versions));
        });
    return identity(
        new QueryGrant(false, sessionProperties, policies),
        new CatalogGrant(tables),
        context.deadline().plus(CLOCK_SKEW));
  }

  /** Returns credentials that read only the list of nodes, for the next five minutes. */
  public TrinoIdentity monitor() {
    return shortLivedIdentity(
        new QueryGrant(true, Set.of(), List.of()), new CatalogGrant(List.of()));
  }

  /**
   * Verifies that the coordinator that accepted a query enforces Weir's policies. Must be called
   * before any part of the query's result is used. Only the first call for a coordinator process
   * sends requests.
   *
   * @param trinoQueryId the ID that the coordinator assigned to the query
   * @throws WeirException INVALID_CONFIGURATION if it does not; UNAVAILABLE if that is unknown
   */
  public void requireEnforcement(HttpClient http, URI coordinator, String trinoQueryId) {
    probe.require(http, coordinator, trinoQueryId);
  }

  /** Returns the endpoint that Trino calls. */
  public TrinoEndpoint endpoint() {
    return endpoint;
  }

  private static void requireReadable(List<ResolvedTable> versions) {
    ResolvedTable first = versions.getFirst();
    for (ResolvedTable other : versions) {
      if (!other.name().equals(first.name())) {
        throw unsupported(
            "Trino cannot distinguish the tables "
                + first.name()
                + " and "
                + other.name()
                + ", whose names differ only in case",
            "Rename one of the tables");
      }
    }
    if (first.metadata().formatVersion() > FORMAT_VERSION_MAX) {
      throw unsupported(
          "Trino cannot read the table "
              + first.name()
              + ", which has Iceberg format version "
              + first.metadata().formatVersion(),
          "Copy the rows into a table of format version " + FORMAT_VERSION_MAX);
    }
  }

  private static void requireUnambiguousColumns(List<ResolvedTable> versions) {
    ResolvedTable first = versions.getFirst();
    Optional<String> name =
        PinnedMetadata.findAmbiguousName(
            first.metadata().schema(), versions.stream().map(ResolvedTable::schema).toList());
    if (name.isPresent()) {
      throw unsupported(
          "Trino cannot read these snapshots of "
              + first.name()
              + " in one query, because the name "
              + name.get()
              + " has passed to another column",
          "Read each snapshot in a separate query");
    }
  }

  private static CatalogGrant.Table pin(TrinoName name, List<ResolvedTable> versions) {
    Long current = null;
    Set<Long> snapshots = new HashSet<>();
    for (ResolvedTable version : versions) {
      if (version.snapshot() != null) {
        snapshots.add(version.snapshot().snapshotId());
        if (version.pin().equals(Pin.NOW)) {
          current = version.snapshot().snapshotId();
        }
      }
    }
    String location = Objects.requireNonNull(versions.getFirst().metadata().metadataFileLocation());
    boolean hidesDropped =
        versions.stream()
            .anyMatch(
                version ->
                    !version.pin().equals(Pin.NOW)
                        && !SnapshotPolicy.showsDropped(version.policy()));
    return new CatalogGrant.Table(name, location, current, snapshots, hidesDropped);
  }

  private TrinoIdentity shortLivedIdentity(QueryGrant query, CatalogGrant catalog) {
    return identity(query, catalog, Instant.now().plus(MONITOR_LIFETIME));
  }

  private TrinoIdentity identity(QueryGrant query, CatalogGrant catalog, Instant expires) {
    // Trino caches the catalog token by user name, so the user name must be unique to the query.
    String user = queries.encrypt(query, expires);
    String catalogToken = catalogs.encrypt(catalog, expires);
    if (user.length() > USER_CHARS_MAX || catalogToken.length() > CATALOG_TOKEN_CHARS_MAX) {
      throw unsupported(
          "the query's "
              + catalog.tables().size()
              + " tables and their policies are too large for Trino",
          "Split the query into queries that read fewer tables");
    }
    return new TrinoIdentity(user, catalogToken);
  }

  private static WeirException unsupported(String message, String remedy) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        message,
        remedy + ", or run the query on a native cluster.");
  }
}
