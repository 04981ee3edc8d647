package dev.weir.web.lineage;

import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.database.console.ConsoleRepository;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.lineage.TableReader;
import dev.weir.database.lineage.TableUseRepository;
import dev.weir.web.api.lineage.FrequentQuery;
import dev.weir.web.api.lineage.ReaderKind;
import dev.weir.web.api.lineage.ReadingObject;
import dev.weir.web.api.lineage.ReadingUser;
import dev.weir.web.api.lineage.TableReadersResponse;
import dev.weir.web.catalog.CatalogService;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** Reports the users, objects and queries that read a table. Thread-safe. */
public final class TableReaderService {
  private static final int QUERIES_MAX = 10;

  /**
   * Maximum number of usage records read to compute a table's most frequent queries. There is one
   * record per user and statement, so several records may have the same SQL.
   */
  private static final int STATEMENTS_MAX = 200;

  /** Maximum number of saved queries to analyze among those that mention the table's name. */
  private static final int SAVED_MAX = 50;

  private static final Map<Origin.Kind, ContentKind> KINDS =
      Map.of(
          Origin.Kind.DASHBOARD, ContentKind.DASHBOARD,
          Origin.Kind.NOTEBOOK, ContentKind.NOTEBOOK,
          Origin.Kind.REPORT, ContentKind.REPORT);

  private final CatalogService catalog;
  private final TableUseRepository repository;
  private final ContentRepository content;
  private final ConsoleRepository console;
  private final QueryGateway gateway;
  private final TableUseCollector uses;
  private final InstantSource clock;

  public TableReaderService(
      CatalogService catalog,
      TableUseRepository repository,
      ContentRepository content,
      ConsoleRepository console,
      QueryGateway gateway,
      TableUseCollector uses,
      InstantSource clock) {
    this.catalog = catalog;
    this.repository = repository;
    this.content = content;
    this.console = console;
    this.gateway = gateway;
    this.uses = uses;
    this.clock = clock;
  }

  /**
   * Returns the readers of a table or view.
   *
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND
   */
  public TableReadersResponse read(Caller caller, String namespace, String name) {
    String table = catalog.findName(caller, namespace, name);
    uses.collect();
    long since = clock.millis() - TableUseRepository.RETENTION.toMillis();
    List<TableReader> readers = repository.listReaders(caller.tenant(), table, since);
    return new TableReadersResponse(
        (int) TableUseRepository.RETENTION.toDays(),
        readers.stream().mapToLong(TableReader::uses).sum(),
        users(readers),
        objects(caller, table, readers),
        queries(caller, table, since));
  }

  private static List<ReadingUser> users(List<TableReader> readers) {
    Map<String, ReadingUser> users = new LinkedHashMap<>();
    for (TableReader reader : readers) {
      users.merge(
          reader.principal(),
          new ReadingUser(Ids.name(reader.principal()), reader.uses(), reader.lastEpochMillis()),
          (some, more) ->
              new ReadingUser(
                  some.user(),
                  some.reads() + more.reads(),
                  Math.max(some.lastEpochMillis(), more.lastEpochMillis())));
    }
    return users.values().stream()
        .sorted(
            Comparator.comparingLong(ReadingUser::reads)
                .reversed()
                .thenComparing(ReadingUser::user))
        .toList();
  }

  private List<ReadingObject> objects(Caller caller, String table, List<TableReader> readers) {
    List<ReadingObject> objects = new ArrayList<>();
    KINDS.forEach(
        (origin, kind) -> {
          for (ContentSummary summary : content.list(caller.tenant(), kind)) {
            String label = Slug.parse(summary.key().slug()).label();
            List<TableReader> own =
                readers.stream()
                    .filter(reader -> reader.origin() == origin && reader.object().equals(label))
                    // Earlier reads are those of a deleted object with the same name.
                    .filter(reader -> reader.lastEpochMillis() >= summary.createdEpochMillis())
                    .toList();
            if (summary.mayRead(caller)
                && (!own.isEmpty() || summary.relations().contains(table))) {
              objects.add(
                  new ReadingObject(
                      ReaderKind.valueOf(kind.name()),
                      summary.key().slug(),
                      summary.title(),
                      own.stream().mapToLong(TableReader::uses).sum(),
                      own.stream()
                          .map(TableReader::lastEpochMillis)
                          .max(Comparator.naturalOrder())
                          .orElse(null)));
            }
          }
        });
    savedQueries(caller, table)
        .forEach(
            query ->
                objects.add(
                    new ReadingObject(ReaderKind.QUERY, query.id(), query.title(), null, null)));
    objects.sort(
        Comparator.comparingLong((ReadingObject each) -> each.reads() == null ? -1 : each.reads())
            .reversed()
            .thenComparing(ReadingObject::title));
    return objects;
  }

  /**
   * Finds the saved queries that read the table. Only queries whose text contains the table's name
   * are analyzed.
   */
  private List<StoredQuery> savedQueries(Caller caller, String table) {
    String name = table.substring(table.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    return console.listQueries(caller).stream()
        .filter(query -> query.statement().toLowerCase(Locale.ROOT).contains(name))
        .limit(SAVED_MAX)
        .filter(
            query ->
                Arrays.stream(query.statement().split(";"))
                    .filter(statement -> statement.toLowerCase(Locale.ROOT).contains(name))
                    .anyMatch(statement -> reads(caller, statement, table)))
        .toList();
  }

  private boolean reads(Caller caller, String statement, String table) {
    try {
      return gateway
          .describe(QueryRequest.of(caller, statement, Origin.of(Origin.Kind.SYSTEM)))
          .tables()
          .contains(table);
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAVAILABLE) {
        throw e;
      }
      // An invalid statement reads no tables.
      return false;
    }
  }

  private List<FrequentQuery> queries(Caller caller, String table, long since) {
    Map<String, List<TableReader>> bySql = new LinkedHashMap<>();
    repository
        .listQueries(
            caller.tenant(), table, caller.admin() ? null : caller.id(), since, STATEMENTS_MAX)
        .forEach(
            query -> bySql.computeIfAbsent(query.sql(), unseen -> new ArrayList<>()).add(query));
    return bySql.entrySet().stream()
        .map(
            entry ->
                new FrequentQuery(
                    entry.getKey(),
                    entry.getValue().stream().mapToLong(TableReader::uses).sum(),
                    entry.getValue().stream()
                        .mapToLong(TableReader::lastEpochMillis)
                        .max()
                        .orElse(0),
                    List.copyOf(
                        new TreeSet<>(
                            entry.getValue().stream()
                                .map(TableReader::principal)
                                .map(Ids::name)
                                .toList()))))
        .sorted(Comparator.comparingLong(FrequentQuery::reads).reversed())
        .limit(QUERIES_MAX)
        .toList();
  }
}
