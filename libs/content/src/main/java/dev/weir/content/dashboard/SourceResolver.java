package dev.weir.content.dashboard;

import dev.weir.content.ContentCache;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.CalendarRepository;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ContentName;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Resolves the table or model that a structured query names. Thread-safe. */
public final class SourceResolver {
  private final ContentCache<QuerySource> models;
  private final Supplier<WarehouseSettings> settings;
  private final Calendars calendars;
  private final List<ContentCache.Entry<QuerySource>> unsaved;

  public SourceResolver(
      ContentCache<QuerySource> models, Supplier<WarehouseSettings> settings, Calendars calendars) {
    this(models, settings, calendars, List.of());
  }

  private SourceResolver(
      ContentCache<QuerySource> models,
      Supplier<WarehouseSettings> settings,
      Calendars calendars,
      List<ContentCache.Entry<QuerySource>> unsaved) {
    this.unsaved = unsaved;
    this.calendars = calendars;
    this.models = models;
    this.settings = settings;
  }

  public ContentCache<QuerySource> models() {
    return models;
  }

  /** Returns sources in which a dashboard finds these models instead of the stored ones. */
  public SourceResolver withUnsaved(List<ContentCache.Entry<QuerySource>> replacements) {
    return new SourceResolver(models, settings, calendars, replacements);
  }

  public Calendars calendars() {
    return calendars;
  }

  /** Returns sources that check for a newer model and calendar at every use. */
  public static SourceResolver ofDatabase(
      MetadataDatabase database, Supplier<WarehouseSettings> settings) {
    return new SourceResolver(
        uncached(new ContentRepository(database)),
        settings,
        new Calendars(settings, new CalendarRepository(database), 0));
  }

  /** Returns sources that check for a newer model at every use, and have the default calendar. */
  public static SourceResolver current(
      ContentRepository repository, Supplier<WarehouseSettings> settings) {
    return new SourceResolver(uncached(repository), settings, Calendars.unset());
  }

  /** Like the other overload, for a caller that only inspects queries and never runs them. */
  public static SourceResolver current(ContentRepository repository) {
    return current(repository, WarehouseSettings::getDefaultInstance);
  }

  private static ContentCache<QuerySource> uncached(ContentRepository repository) {
    return new ContentCache<>(
        repository, ContentKind.MODEL, QuerySource::parse, InstantSource.system(), 0);
  }

  /**
   * Loads the source of a query on a dashboard. The model's grants are not checked: they govern who
   * builds on a model, not who views the result.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; STATEMENT_NOT_SUPPORTED on a Trino cluster
   */
  public QuerySource load(LoadedDashboard dashboard, StructuredQuery query) {
    ObjectRef cluster = dashboard.spec().computeClusterRef();
    requireDuckDb(cluster == null ? null : cluster.name());
    if (query.table() != null) {
      return QuerySource.ofTable(TableName.of(query.table(), dashboard.spec().namespace()));
    }
    String name = Objects.requireNonNull(query.model());
    return loadModel(dashboard, name).parsed();
  }

  /**
   * Loads the source of a query that the caller wrote.
   *
   * @param namespace resolves an unqualified table name
   * @param cluster null for the default cluster
   * @throws WeirException RESOURCE_NOT_FOUND, also for a model that is not shared with the caller;
   *     STATEMENT_NOT_SUPPORTED on a Trino cluster
   */
  public QuerySource loadReadable(
      Caller caller, StructuredQuery query, String namespace, @Nullable String cluster) {
    requireDuckDb(cluster);
    if (query.table() != null) {
      return QuerySource.ofTable(TableName.of(query.table(), namespace));
    }
    String name = Objects.requireNonNull(query.model());
    return models
        .find(caller.tenant(), name)
        .filter(model -> model.stored().summary().mayRead(caller))
        .orElseThrow(() -> noModel(name))
        .parsed();
  }

  /**
   * Returns the caller for a query on a dashboard's model; {@code model} is null for other queries.
   */
  public Caller reader(Caller caller, LoadedDashboard dashboard, @Nullable String model) {
    return model == null || !caller.unattended()
        ? caller
        : loadModel(dashboard, model).stored().summary().authorship().limit(caller);
  }

  /** Lists the existing models that a dashboard's charts use. */
  public List<ContentSummary> listModels(LoadedDashboard dashboard) {
    return dashboard.spec().charts().stream()
        .map(Chart::structuredQuery)
        .filter(Objects::nonNull)
        .map(StructuredQuery::model)
        .filter(Objects::nonNull)
        .distinct()
        .flatMap(name -> models.findReferenced(dashboard.referrer(), name).stream())
        .map(model -> model.stored().summary())
        .toList();
  }

  /**
   * Loads the model that a name on a dashboard stands for.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public ContentCache.Entry<QuerySource> loadModel(LoadedDashboard dashboard, String name) {
    Referrer referrer = dashboard.referrer();
    return unsaved.isEmpty()
        ? models.loadReferenced(referrer, name)
        : loadPreviewed(referrer, name);
  }

  private ContentCache.Entry<QuerySource> loadPreviewed(Referrer referrer, String name) {
    List<ContentCache.Entry<QuerySource>> candidates = new ArrayList<>(unsaved);
    models.findReferenced(referrer, name).ifPresent(candidates::add);
    return new ContentName(ContentKind.MODEL, name)
        .listKeys(referrer.key()).stream()
            .flatMap(key -> candidates.stream().filter(model -> model.stored().key().equals(key)))
            .findFirst()
            .orElseGet(() -> models.loadReferenced(referrer, name));
  }

  /** Creates the error for a model that does not exist or is hidden from the caller. */
  public static WeirException noModel(String name) {
    return ContentReferences.missing(ContentKind.MODEL, name);
  }

  /**
   * Refuses a Trino cluster, which would reject DuckDB's dialect or evaluate it differently.
   *
   * @param cluster null for the default cluster
   */
  public void requireDuckDb(@Nullable String cluster) {
    WarehouseSettings current = settings.get();
    String name = Objects.requireNonNullElse(cluster, current.getDefaultCluster());
    if (current.getClustersList().stream()
        .anyMatch(one -> one.getName().equals(name) && one.hasTrino())) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "Structured queries cannot run on the Trino cluster '" + name + "'.",
          "Choose a DuckDB cluster, or write the chart's SQL in Trino's dialect.");
    }
  }
}
