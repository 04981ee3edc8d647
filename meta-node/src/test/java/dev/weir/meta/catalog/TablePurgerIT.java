package dev.weir.meta.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.v1.DropRelationsRequest;
import dev.weir.contracts.meta.v1.ListDroppedTablesRequest;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.RaftNode;
import dev.weir.meta.raft.TestingGroup;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.folder.FolderObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.storage.iceberg.TableRelocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.BaseView;
import org.apache.iceberg.view.View;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TablePurgerIT {
  private static final TableIdentifier NAME = TableIdentifier.of("default", "t");
  private static final Schema SCHEMA =
      new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));

  @TempDir Path folder;
  private ObjectStore store;
  private FileIO io;
  private RaftNode raft;

  @BeforeEach
  void start() throws Exception {
    store = FolderObjectStore.open(folder.resolve("objects"));
    io = new ObjectStoreFileIO(store);
    raft =
        RaftNode.start(
            MetaConfig.single(folder.resolve("meta"), MetaConfig.Bootstrap.standard(null)));
  }

  @AfterEach
  void stop() {
    raft.close();
    store.close();
  }

  private WeirCatalog catalog(TablePurger purges) {
    return new WeirCatalog(context(purges));
  }

  private CatalogContext context(TablePurger purges) {
    return new CatalogContext(
        "default", raft, io, new MetadataCache(io), purges, store.locationOf("warehouse"), null);
  }

  private List<String> files() {
    try {
      return store.list("warehouse/", "", 100).stream().map(ObjectInfo::key).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isNothingLeft() {
    return raft.read(view -> view.scan(StateKeys.purges(), new byte[0], 1).isEmpty());
  }

  @Test
  void shouldPurgeTheLastVersionOfAnEarlierDefinition() {
    try (TablePurger purges = TablePurger.start(raft, io)) {
      WeirCatalog catalog = catalog(purges);
      catalog.createNamespace(Namespace.of("default"));
      Table table = catalog.createTable(NAME, SCHEMA, PartitionSpec.unpartitioned());
      for (int i = 0; i < 10; i++) {
        table.updateProperties().set("weir.default.1", "7").set("comment", "v" + i).commit();
      }
      assertThat(files()).hasSize(7).anyMatch(file -> file.contains("/metadata/00000-"));

      catalog.dropTable(NAME, true);

      TestingGroup.await(this::isNothingLeft);
      assertThat(files()).isEmpty();
    }
  }

  @Test
  void shouldRetainAllFilesOfATableWithoutGarbageCollection() {
    try (TablePurger purges = TablePurger.start(raft, io)) {
      WeirCatalog catalog = catalog(purges);
      catalog.createNamespace(Namespace.of("default"));
      Table table = catalog.createTable(NAME, SCHEMA, PartitionSpec.unpartitioned());
      table.newAppend().commit();
      table.updateProperties().set(TableProperties.GC_ENABLED, "false").commit();
      List<String> before = files();

      catalog.dropTable(NAME, true);

      TestingGroup.await(this::isNothingLeft);
      assertThat(files()).isNotEmpty().isEqualTo(before);
    }
  }

  @Test
  void shouldFinishThePurgeOfAStoppedNode() {
    // Given a node that stops right after dropping a table
    TablePurger stopped = TablePurger.start(raft, io);
    stopped.close();
    WeirCatalog catalog = catalog(stopped);
    catalog.createNamespace(Namespace.of("default"));
    catalog.createTable(NAME, SCHEMA, PartitionSpec.unpartitioned()).newAppend().commit();
    assertThat(catalog.dropTable(NAME, true)).isTrue();
    assertThat(catalog.tableExists(NAME)).isFalse();
    assertThat(files()).isNotEmpty();

    // When
    try (TablePurger next = TablePurger.start(raft, io)) {
      // Then
      TestingGroup.await(this::isNothingLeft);
      assertThat(files()).isEmpty();

      // And a later table of the same name is not affected
      WeirCatalog again = catalog(next);
      again.createTable(NAME, SCHEMA, PartitionSpec.unpartitioned());
      assertThat(again.dropTable(NAME, false)).isTrue();
      assertThat(isNothingLeft()).isTrue();
      assertThat(files()).isNotEmpty();
    }
  }

  @Test
  void shouldPurgeADroppedTableOnlyAfterItsRetention() {
    // Given three dropped tables; one has a longer retention, and one is registered again
    TablePurger stopped = TablePurger.start(raft, io);
    stopped.close();
    WeirCatalog catalog = catalog(stopped);
    catalog.createNamespace(Namespace.of("default"));
    DropRelationsRequest.Builder drop = DropRelationsRequest.newBuilder().setTenant("default");
    String registered = "";
    for (String name : List.of("week", "month", "registered")) {
      Table table = catalog.createTable(TableIdentifier.of("default", name), SCHEMA);
      if (name.equals("month")) {
        table.updateProperties().set(TableProperties.MAX_SNAPSHOT_AGE_MS, "2592000000").commit();
      }
      registered = ((BaseTable) table).operations().current().metadataFileLocation();
      drop.addRelationsBuilder()
          .setUuid(table.uuid().toString())
          .setName(TableName.newBuilder().addNamespace("default").setName(name));
    }
    DroppedTableStore dropped = new DroppedTableStore(tenant -> context(stopped));
    dropped.drop(drop.build());
    catalog.registerTable(NAME, registered);
    ListDroppedTablesRequest all =
        ListDroppedTablesRequest.newBuilder().setTenant("default").build();
    assertThat(dropped.list(all).getTablesList()).hasSize(3);

    // When eight days have passed
    try (TablePurger later =
        TablePurger.start(raft, io, Clock.offset(Clock.systemUTC(), Duration.ofDays(8)))) {
      TestingGroup.await(() -> dropped.list(all).getTablesCount() == 1 && isNothingLeft());

      // Then
      assertThat(files())
          .noneMatch(key -> key.contains("/week-"))
          .anyMatch(key -> key.contains("/month-"))
          .anyMatch(key -> key.contains("/registered-"));
      assertThat(catalog(later).loadTable(NAME).schema().columns()).hasSize(1);
    }
  }

  @Test
  void shouldDeleteTheFilesOfADroppedViewOnlyAfterItsRetention() throws IOException {
    // Given views with two versions each, all in the directory of a table
    TablePurger stopped = TablePurger.start(raft, io);
    stopped.close();
    WeirCatalog catalog = catalog(stopped);
    catalog.createNamespace(NAME.namespace());
    String shared = catalog.createTable(NAME, SCHEMA).location();
    View registered = createView(catalog, "registered", shared);
    String registeredFile = locationOf(registered);
    View foreign = createView(catalog, "foreign", shared);
    foreign.updateProperties().set(TableProperties.GC_ENABLED, "false").commit();
    View live = createView(catalog, "live", shared);
    String corrupt = locationOf(createView(catalog, "corrupt", shared));
    View unregistered = createView(catalog, "unregistered", shared);
    List<String> retained = files();
    View dropped = createView(catalog, "dropped", shared);
    createView(catalog, "transactional", shared);
    List<String> all = files();
    assertThat(all).hasSize(retained.size() + 4);
    catalog.registerView(TableIdentifier.of("default", "moved"), locationOf(unregistered));
    catalog.registerView(TableIdentifier.of("default", "alias"), locationOf(live));

    // When they are dropped
    DropRelationsRequest.Builder drop = DropRelationsRequest.newBuilder().setTenant("default");
    Map.of(
            "registered",
            registered,
            "foreign",
            foreign,
            "dropped",
            dropped,
            "unregistered",
            unregistered)
        .forEach(
            (name, view) ->
                drop.addRelationsBuilder()
                    .setUuid(view.uuid().toString())
                    .setName(TableName.newBuilder().addNamespace("default").setName(name)));
    new DroppedTableStore(tenant -> context(stopped)).drop(drop.build());
    dropInTransaction(context(stopped), "transactional");
    dropInTransaction(context(stopped), "alias");
    io.newOutputFile(corrupt).createOrOverwrite().close();
    dropInTransaction(context(stopped), "corrupt");
    catalog.registerView(TableIdentifier.of("default", "again"), registeredFile);
    catalog.dropView(TableIdentifier.of("default", "moved"));

    // Then
    purgeViewsAfter(Duration.ofHours(71), io);
    assertThat(files()).isEqualTo(all);
    try (TablePurger later =
        TablePurger.start(raft, io, Clock.offset(Clock.systemUTC(), Duration.ofHours(73)))) {
      // A view's record is removed before its files.
      TestingGroup.await(() -> isNoViewLeft() && files().size() <= retained.size());
      assertThat(files()).isEqualTo(retained);
      assertThat(catalog(later).loadView(TableIdentifier.of("default", "again")).uuid())
          .isEqualTo(registered.uuid());
    }
  }

  @Test
  void shouldPurgeADroppedViewOfAMovedStoreAfterItsRelocation() throws IOException {
    // Given
    TablePurger stopped = TablePurger.start(raft, io);
    stopped.close();
    catalog(stopped).createNamespace(NAME.namespace());
    createView(catalog(stopped), "v", store.locationOf("warehouse/v"));
    dropInTransaction(context(stopped), "v");
    store.close();
    store = FolderObjectStore.open(Files.move(folder.resolve("objects"), folder.resolve("moved")));
    FileIO moved = new ObjectStoreFileIO(store);

    // When a scan precedes the relocation
    purgeViewsAfter(Duration.ofHours(73), moved);
    assertThat(files()).hasSize(2);
    RelationRelocator.relocate(
        raft, "default", new TableRelocator(store, "warehouse", (key, relocated) -> 0));
    purgeViewsAfter(Duration.ofHours(73), moved);

    // Then
    assertThat(files()).isEmpty();
    assertThat(isNoViewLeft()).isTrue();
  }

  private void purgeViewsAfter(Duration delay, FileIO files) {
    DroppedViews.purgeExpired(
        raft, files, System.currentTimeMillis() + delay.toMillis(), () -> false);
  }

  private boolean isNoViewLeft() {
    return raft.read(view -> view.scan(StateKeys.droppedViews(), new byte[0], 1).isEmpty());
  }

  private static String locationOf(View view) {
    return ((BaseView) view).operations().current().metadataFileLocation();
  }

  private static View createView(WeirCatalog catalog, String name, String location) {
    View view =
        catalog
            .buildView(TableIdentifier.of("default", name))
            .withSchema(SCHEMA)
            .withDefaultNamespace(NAME.namespace())
            .withQuery("duckdb", "SELECT 1 AS id")
            .withLocation(location)
            .create();
    view.updateProperties().set("comment", name).commit();
    return view;
  }

  private void dropInTransaction(CatalogContext context, String name) {
    Versioned<RelationRecord> found =
        raft.read(
            view -> CatalogRecords.relation(view, "default", TableIdentifier.of("default", name)));
    CatalogCommit commit = new CatalogCommit(context, "user");
    commit.add(
        new CatalogCommit.Change(
            List.of("default", name), found.changedAt(), List.of(), found.value(), false));
    assertThat(commit.commit(ConditionalWrite.of("default"))).isTrue();
  }

  @Test
  void shouldListForABackupOnlyTheFilesInsideOfATablesLocation() {
    try (TablePurger purges = TablePurger.start(raft, io)) {
      // Given
      WeirCatalog catalog = catalog(purges);
      catalog.createNamespace(NAME.namespace());
      Table table = catalog.createTable(NAME, SCHEMA);
      String own = table.location() + "/data/own.parquet";
      String foreign = table.location() + "-2/data/foreign.parquet";
      for (String file : List.of(own, foreign)) {
        DataFiles.Builder data = DataFiles.builder(table.spec()).withPath(file);
        table
            .newAppend()
            .appendFile(data.withFileSizeInBytes(1).withRecordCount(1).build())
            .commit();
      }
      List<String> incomplete = new ArrayList<>();

      // When
      Set<String> files =
          ReferencedFiles.of(
              raft.read(view -> ReferencedFiles.relations(view, "default")),
              Map.of(),
              io,
              incomplete::add);

      // Then
      assertThat(files).contains(own).doesNotContain(foreign);
      assertThat(incomplete).containsOnly(table.location());
    }
  }
}
