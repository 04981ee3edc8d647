package dev.weir.web.sample;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.SampleRepository;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.queue.Locks;
import dev.weir.sql.SqlText;
import dev.weir.web.api.catalog.CatalogNamespace;
import dev.weir.web.api.catalog.CatalogTable;
import dev.weir.web.api.content.TrashRequest;
import dev.weir.web.api.home.SampleData;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.dashboard.DashboardService;
import dev.weir.web.library.ObjectFinder;
import dev.weir.web.library.VisibleObject;
import dev.weir.web.model.ModelService;
import dev.weir.web.session.Administrators;
import dev.weir.web.trash.TrashService;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Generates and removes the sample data, for administrators. Its objects are recorded by ID, so a
 * user's object of the same name is neither replaced nor removed. Thread-safe.
 */
public final class SampleDataService {
  private static final String OPERATION = "manage the sample data";
  private static final String COMMENT = "Generated sample data. The sales are not real.";
  private static final String CONTENT_NAME = "sample-sales";
  private static final OptionalLong ONLY_NEW = OptionalLong.of(0);

  private final Ports ports;
  private final ContentRepository repository;
  private final SampleRepository samples;
  private final ObjectFinder objects;

  /** The dependencies of the service. */
  public record Ports(
      QueryGateway gateway,
      CatalogService catalog,
      MetadataDatabase database,
      Locks locks,
      ModelService models,
      DashboardService dashboards,
      TrashService trash) {}

  public SampleDataService(Ports ports) {
    this.ports = ports;
    this.repository = new ContentRepository(ports.database());
    this.samples = new SampleRepository(ports.database());
    this.objects = new ObjectFinder(repository, ports.catalog());
  }

  /** Returns the sample objects that exist. */
  public SampleData read(Caller caller) {
    Administrators.require(caller, OPERATION);
    Collection<VisibleObject> existing = listExisting(caller);
    return new SampleData(
        slugs(existing, ContentKind.TABLE).toList(),
        slugs(existing, ContentKind.MODEL).findFirst().orElse(null),
        slugs(existing, ContentKind.DASHBOARD).findFirst().orElse(null));
  }

  /**
   * Generates the sample objects that are missing.
   *
   * @throws WeirException PERMISSION_DENIED; IN_USE during a concurrent change
   */
  public SampleData create(Caller caller) {
    try (Locks.Held lock = lock(caller)) {
      SampleData existing = read(caller);
      String namespace = prepareNamespace(caller, existing.tables());
      for (String table : SampleFiles.TABLES) {
        if (!existing.tables().contains(namespace + "." + table)) {
          run(caller, SampleFiles.createTable(namespace, table));
          register(caller, ContentKind.TABLE, namespace + "." + table);
          run(caller, "COMMENT ON TABLE " + namespace + "." + table + " IS '" + COMMENT + "'");
          boolean unused = lock.renew();
        }
      }
      String model = existing.model();
      if (model == null) {
        model = findFreeName(caller, ContentKind.MODEL);
        var unused =
            ports.models().put(caller, model, SampleFiles.model(namespace, model), ONLY_NEW);
        register(caller, ContentKind.MODEL, model);
      }
      if (existing.dashboard() == null) {
        String name = findFreeName(caller, ContentKind.DASHBOARD);
        var unused =
            ports
                .dashboards()
                .put(caller, name, SampleFiles.dashboard(namespace, name, model), ONLY_NEW);
        register(caller, ContentKind.DASHBOARD, name);
      }
      return read(caller);
    }
  }

  /**
   * Moves the sample dashboard and model to the trash, and drops the sample tables.
   *
   * @throws WeirException PERMISSION_DENIED; IN_USE if other content reads the tables
   */
  public void remove(Caller caller) {
    try (Locks.Held _ = lock(caller)) {
      Collection<VisibleObject> existing = listExisting(caller);
      List<String> tables = slugs(existing, ContentKind.TABLE).toList();
      requireUnused(caller, existing, tables);
      for (ContentKind kind : List.of(ContentKind.DASHBOARD, ContentKind.MODEL)) {
        for (String slug : slugs(existing, kind).toList()) {
          var unused = ports.trash().add(caller, new TrashRequest(kind, slug));
        }
      }
      for (CatalogNamespace namespace : ports.catalog().read(caller).namespaces()) {
        List<CatalogTable> generated =
            namespace.tables().stream()
                .filter(table -> tables.contains(namespace.name() + "." + table.name()))
                .toList();
        generated.forEach(
            table -> run(caller, "DROP TABLE " + SqlText.table(namespace.name(), table.name())));
        if (COMMENT.equals(namespace.doc()) && generated.size() == namespace.tables().size()) {
          run(caller, "DROP SCHEMA " + SqlText.name(namespace.name()));
        }
      }
      samples.clear(caller.tenant());
    }
  }

  private void requireUnused(
      Caller caller, Collection<VisibleObject> existing, List<String> tables) {
    List<String> ids = existing.stream().map(object -> object.id().id()).toList();
    List<String> readers =
        Stream.of(
                ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.MODEL, ContentKind.REPORT)
            .flatMap(kind -> repository.list(caller.tenant(), kind).stream())
            .filter(
                content ->
                    !ids.contains(content.id())
                        && !Collections.disjoint(content.relations(), tables))
            .map(content -> "the " + content.key().kind().label() + " '" + content.title() + "'")
            .toList();
    if (!readers.isEmpty()) {
      throw new WeirException(
          ErrorCode.IN_USE,
          "The sample data is used by "
              + readers.getFirst()
              + (readers.size() > 1 ? " and " + (readers.size() - 1) + " more." : "."),
          "Nothing was removed. Move that content to the trash first.");
    }
  }

  /** Returns the first namespace that is new, or that was generated and has no table in the way. */
  private String prepareNamespace(Caller caller, List<String> generated) {
    List<CatalogNamespace> namespaces = ports.catalog().read(caller).namespaces();
    for (int number = 1; ; number++) {
      String name = number == 1 ? "sample" : "sample_" + number;
      CatalogNamespace found =
          namespaces.stream()
              .filter(each -> each.name().equalsIgnoreCase(name))
              .findFirst()
              .orElse(null);
      if (found == null) {
        run(caller, "CREATE SCHEMA " + name);
        run(caller, "COMMENT ON SCHEMA " + name + " IS '" + COMMENT + "'");
        return name;
      }
      List<String> held =
          found.tables().stream()
              .filter(table -> SampleFiles.TABLES.contains(table.name().toLowerCase(Locale.ROOT)))
              .map(table -> name + "." + table.name())
              .toList();
      if (generated.containsAll(held) && (!held.isEmpty() || COMMENT.equals(found.doc()))) {
        return name;
      }
    }
  }

  private String findFreeName(Caller caller, ContentKind kind) {
    for (int number = 1; ; number++) {
      String name = number == 1 ? CONTENT_NAME : CONTENT_NAME + "-" + number;
      if (repository.findVersion(new ContentKey(caller.tenant(), kind, name)).isEmpty()) {
        return name;
      }
    }
  }

  private Locks.Held lock(Caller caller) {
    Administrators.require(caller, OPERATION);
    return ports
        .locks()
        .tryLock("sample-data/" + caller.tenant())
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.IN_USE,
                    "The sample data is being generated or removed.",
                    "Try again in a few seconds."));
  }

  private Collection<VisibleObject> listExisting(Caller caller) {
    return objects.find(caller, samples.list(caller.tenant())).values();
  }

  private void register(Caller caller, ContentKind kind, String slug) {
    samples.add(caller.tenant(), objects.load(caller, kind.label(), slug).id());
  }

  private void run(Caller caller, String sql) {
    var unused = ports.gateway().run(QueryRequest.of(caller, sql, Origin.WEB));
  }

  private static Stream<String> slugs(Collection<VisibleObject> objects, ContentKind kind) {
    return objects.stream()
        .filter(object -> object.id().kind() == kind)
        .map(VisibleObject::slug)
        .sorted();
  }
}
