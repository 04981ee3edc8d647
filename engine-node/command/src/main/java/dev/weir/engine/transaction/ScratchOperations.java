package dev.weir.engine.transaction;

import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;

/** Table operations that commit to a variable instead of a catalog. Not thread-safe. */
final class ScratchOperations implements TableOperations {
  private final FileIO io;
  private TableMetadata current;

  ScratchOperations(TableMetadata start, FileIO io) {
    this.current = start;
    this.io = io;
  }

  @Override
  public TableMetadata current() {
    return current;
  }

  @Override
  public TableMetadata refresh() {
    return current;
  }

  @Override
  public void commit(TableMetadata base, TableMetadata next) {
    if (base != current) {
      throw new CommitFailedException("Cannot commit: stale table metadata");
    }
    current = next;
  }

  @Override
  public FileIO io() {
    return io;
  }

  @Override
  public String metadataFileLocation(String fileName) {
    String folder =
        current.property(TableProperties.WRITE_METADATA_LOCATION, current.location() + "/metadata");
    return folder.replaceAll("/+$", "") + "/" + fileName;
  }

  @Override
  public LocationProvider locationProvider() {
    return LocationProviders.locationsFor(current.location(), current.properties());
  }
}
