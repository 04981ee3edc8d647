package dev.weir.engine.compute;

import dev.weir.contracts.engine.v1.GatewayRequest;
import dev.weir.contracts.engine.v1.GatewayResponse;
import dev.weir.contracts.engine.v1.NamespaceLevels;
import dev.weir.contracts.engine.v1.StageTable;
import dev.weir.contracts.engine.v1.TableState;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.PartitionSpecParser;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.SortOrderParser;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.Transactions;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.metrics.MetricsReporter;

/**
 * The Iceberg catalog of a compute node. It forwards the operations that a write needs to the
 * gateway of the current write, and supports no others. Thread-safe.
 */
public final class GatewayCatalog implements Catalog, SupportsNamespaces {
  private static final MetricsReporter NO_REPORTS = report -> {};

  private final FileIO io;
  private final IcebergMetadataCache metadata;

  public GatewayCatalog(FileIO io, IcebergMetadataCache metadata) {
    this.io = io;
    this.metadata = metadata;
  }

  @Override
  public Table loadTable(TableIdentifier name) {
    TableState state =
        call(GatewayRequest.newBuilder().setLoadTable(TableAccess.toProto(name))).getTable();
    return new BaseTable(operations(state), state.getName(), NO_REPORTS);
  }

  @Override
  public TableBuilder buildTable(TableIdentifier name, Schema schema) {
    return new StagingBuilder(name, schema);
  }

  @Override
  public boolean namespaceExists(Namespace namespace) {
    return call(GatewayRequest.newBuilder().setFindNamespace(levels(namespace))).getExists();
  }

  @Override
  public void createNamespace(Namespace namespace, Map<String, String> properties) {
    if (!properties.isEmpty()) {
      throw unsupported();
    }
    var unused = call(GatewayRequest.newBuilder().setCreateNamespace(levels(namespace)));
  }

  private GatewayTableOperations operations(TableState state) {
    return new GatewayTableOperations(GatewayLink.CURRENT.get(), io, metadata, state);
  }

  private static NamespaceLevels levels(Namespace namespace) {
    return NamespaceLevels.newBuilder().addAllLevels(List.of(namespace.levels())).build();
  }

  private static GatewayResponse call(GatewayRequest.Builder request) {
    return GatewayLink.CURRENT.get().call(request);
  }

  private static UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException("only a gateway can perform this catalog operation");
  }

  @Override
  public List<TableIdentifier> listTables(Namespace namespace) {
    throw unsupported();
  }

  @Override
  public boolean dropTable(TableIdentifier name, boolean purge) {
    throw unsupported();
  }

  @Override
  public void renameTable(TableIdentifier from, TableIdentifier to) {
    throw unsupported();
  }

  @Override
  public List<Namespace> listNamespaces(Namespace parent) {
    throw unsupported();
  }

  @Override
  public Map<String, String> loadNamespaceMetadata(Namespace namespace) {
    throw unsupported();
  }

  @Override
  public boolean dropNamespace(Namespace namespace) {
    throw unsupported();
  }

  @Override
  public boolean setProperties(Namespace namespace, Map<String, String> properties) {
    throw unsupported();
  }

  @Override
  public boolean removeProperties(Namespace namespace, Set<String> properties) {
    throw unsupported();
  }

  /** Collects a table's definition, from which the gateway's catalog builds the metadata. */
  private final class StagingBuilder implements TableBuilder {
    private final StageTable.Builder request;

    StagingBuilder(TableIdentifier name, Schema schema) {
      this.request =
          StageTable.newBuilder()
              .setName(TableAccess.toProto(name))
              .setSchema(SchemaParser.toJson(schema))
              .setPartitionSpec(PartitionSpecParser.toJson(PartitionSpec.unpartitioned()))
              .setSortOrder(SortOrderParser.toJson(SortOrder.unsorted()));
    }

    @Override
    public TableBuilder withPartitionSpec(PartitionSpec spec) {
      request.setPartitionSpec(PartitionSpecParser.toJson(spec));
      return this;
    }

    @Override
    public TableBuilder withSortOrder(SortOrder order) {
      request.setSortOrder(SortOrderParser.toJson(order));
      return this;
    }

    @Override
    public TableBuilder withProperties(Map<String, String> properties) {
      request.putAllProperties(properties);
      return this;
    }

    @Override
    public TableBuilder withProperty(String key, String value) {
      request.putProperties(key, value);
      return this;
    }

    @Override
    public Transaction createTransaction() {
      TableState state = stage(false);
      GatewayTableOperations operations = operations(state);
      return Transactions.createTableTransaction(
          state.getName(), operations, operations.read(state.getStaged()), NO_REPORTS);
    }

    @Override
    public Transaction replaceTransaction() {
      TableState state = stage(true);
      GatewayTableOperations operations = operations(state);
      return Transactions.replaceTableTransaction(
          state.getName(), operations, operations.read(state.getStaged()), NO_REPORTS);
    }

    private TableState stage(boolean replace) {
      return call(GatewayRequest.newBuilder().setStageTable(request.setReplace(replace)))
          .getTable();
    }

    @Override
    public TableBuilder withLocation(String location) {
      throw unsupported();
    }

    @Override
    public Table create() {
      throw unsupported();
    }

    @Override
    public Transaction createOrReplaceTransaction() {
      throw unsupported();
    }
  }
}
