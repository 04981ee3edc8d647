package dev.weir.engine.compute;

import dev.weir.contracts.engine.v1.CommitTable;
import dev.weir.contracts.engine.v1.GatewayRequest;
import dev.weir.contracts.engine.v1.TableState;
import dev.weir.contracts.engine.v1.TableVersion;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import java.util.Objects;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.MetadataUpdateParser;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.util.LocationUtil;
import org.jspecify.annotations.Nullable;

/**
 * A table on a compute node whose metadata the gateway loads and commits. The node reads and writes
 * the manifests and data files itself. Not thread-safe.
 */
final class GatewayTableOperations implements TableOperations {
  private final GatewayLink link;
  private final FileIO io;
  private final IcebergMetadataCache cache;
  private final int handle;
  private @Nullable TableMetadata current;

  /** The gateway's version of {@link #current}; null after a commit, until the next refresh. */
  private @Nullable TableVersion version;

  GatewayTableOperations(
      GatewayLink link, FileIO io, IcebergMetadataCache cache, TableState state) {
    this.link = link;
    this.io = io;
    this.cache = cache;
    this.handle = state.getHandle();
    adopt(state);
  }

  TableMetadata read(TableVersion metadata) {
    return metadata.hasLocation()
        ? cache.table(metadata.getLocation())
        : TableMetadataParser.fromJson(metadata.getJson());
  }

  /** Keeps the same object for the same version, because Iceberg compares metadata by identity. */
  private void adopt(TableState state) {
    if (!state.getCurrent().equals(version)) {
      version = null;
      current = state.hasCurrent() ? read(state.getCurrent()) : null;
      version = state.getCurrent();
    }
  }

  @Override
  public @Nullable TableMetadata current() {
    return current;
  }

  @Override
  public @Nullable TableMetadata refresh() {
    adopt(link.call(GatewayRequest.newBuilder().setRefreshTable(handle)).getTable());
    return current;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Iceberg identifies a base by its object.
  public void commit(@Nullable TableMetadata base, TableMetadata next) {
    if (version == null || base != current) {
      throw new CommitFailedException("Cannot commit: stale table metadata");
    }
    // Prepared first: a failure after the commit would make the caller delete committed files.
    TableMetadata committed = TableMetadata.buildFrom(next).discardChanges().build();
    link.commit(
        CommitTable.newBuilder()
            .setHandle(handle)
            .addAllUpdates(next.changes().stream().map(MetadataUpdateParser::toJson).toList()));
    current = committed;
    version = null;
  }

  @Override
  public FileIO io() {
    return io;
  }

  @Override
  public String metadataFileLocation(String fileName) {
    return temp(Objects.requireNonNull(current)).metadataFileLocation(fileName);
  }

  @Override
  public LocationProvider locationProvider() {
    return temp(Objects.requireNonNull(current)).locationProvider();
  }

  @Override
  public TableOperations temp(TableMetadata uncommitted) {
    return new Uncommitted(uncommitted, io);
  }

  /** Provides the file locations of a table whose metadata is not committed yet. */
  private record Uncommitted(TableMetadata current, FileIO io) implements TableOperations {
    @Override
    public TableMetadata refresh() {
      return current;
    }

    @Override
    public void commit(TableMetadata base, TableMetadata next) {
      throw new UnsupportedOperationException("temporary table operations cannot commit");
    }

    @Override
    public String metadataFileLocation(String fileName) {
      String directory =
          current.property(
              TableProperties.WRITE_METADATA_LOCATION, current.location() + "/metadata");
      return LocationUtil.stripTrailingSlash(directory) + "/" + fileName;
    }

    @Override
    public LocationProvider locationProvider() {
      return LocationProviders.locationsFor(current.location(), current.properties());
    }
  }
}
