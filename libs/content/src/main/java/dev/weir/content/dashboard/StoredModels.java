package dev.weir.content.dashboard;

import dev.weir.content.ContentCache;
import dev.weir.content.query.ModelRelation;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.model.ModelCatalog;
import dev.weir.contracts.model.SqlModel;
import dev.weir.contracts.query.PeriodStarts;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentSummary;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The models of the metadata DB, for the SQL of a gateway. Thread-safe. */
public final class StoredModels implements ModelCatalog {
  private static final int NAMES_MAX = 30;

  private final Supplier<MetadataDatabase> database;
  private final UserDirectory users;
  private final WarehouseSettingsCache settings;
  private volatile @Nullable SourceResolver sources;

  /**
   * @param database opens the metadata DB, so it is called only for a statement that names a model
   */
  public StoredModels(
      Supplier<MetadataDatabase> database, UserDirectory users, WarehouseSettingsCache settings) {
    this.database = database;
    this.users = users;
    this.settings = settings;
  }

  @Override
  public SqlModel load(QueryRequest request, String name) {
    Caller caller = request.caller();
    ContentCache<QuerySource> models = open().models();
    ContentCache.Entry<QuerySource> model =
        models
            .find(caller.tenant(), name)
            .filter(found -> found.stored().summary().mayRead(caller))
            .orElseThrow(() -> noModel(caller, name, models));
    ContentSummary summary = model.stored().summary();
    caller.limitedBy().forEach(author -> requireReader(caller, summary, author));
    Instant now = Objects.requireNonNullElseGet(request.asOf(), Instant::now);
    PeriodStarts starts =
        Objects.requireNonNullElseGet(
            request.periodStarts(),
            () -> Calendars.at(open().calendars().load(caller.tenant()), now).periodStarts());
    return new ModelRelation(
        model.parsed(),
        summary.authorship().limit(caller),
        new QueryCalendar(now.atZone(request.timeZone()), starts.week(), starts.year()),
        request.filters(),
        Objects.requireNonNullElse(request.defaultNamespace(), "default"));
  }

  private SourceResolver open() {
    SourceResolver opened = sources;
    if (opened == null) {
      opened = SourceResolver.ofDatabase(database.get(), settings::load);
      sources = opened;
    }
    return opened;
  }

  private void requireReader(Caller caller, ContentSummary model, String authorId) {
    if (users.find(model.key().tenant(), authorId).filter(model::mayRead).isEmpty()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "The statement runs with the permissions of its author %s, with whom the model '%s' is not shared."
              .formatted(caller.describeAuthor(authorId), model.key().slug()),
          "Share the model with that user.");
    }
  }

  private static WeirException noModel(
      Caller caller, String name, ContentCache<QuerySource> models) {
    WeirException missing = SourceResolver.noModel(name);
    // A guest or a report's recipient must not learn the names of other models.
    List<String> known =
        models.list(caller.tenant()).stream()
            .filter(model -> !caller.unattended() && model.mayRead(caller))
            .map(model -> "'" + model.key().slug() + "'")
            .limit(NAMES_MAX)
            .toList();
    return new WeirException(
        missing.code(),
        String.valueOf(missing.getMessage()),
        "Create the model, or ask its owner to share it."
            + (known.isEmpty() ? "" : " Available models: " + String.join(", ", known) + "."));
  }
}
