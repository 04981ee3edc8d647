package dev.weir.engine.federation;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores connection settings in the object store, where all nodes can read them. They are not in
 * the catalog, because users with the CREATE privilege can write to it. Thread-safe.
 */
public final class Connections {
  private static final String FOLDER = "connections/";
  private static final String END = ".json";

  /** Maximum number of connections that are listed. */
  private static final int MAX = 1_000;

  private final ObjectStore store;

  public Connections(ObjectStore store) {
    this.store = store;
  }

  /** Returns the connection with the given name, if it exists. */
  public Optional<ConnectionSettings> find(String name) {
    try (InputStream in = store.open(FOLDER + name + END, 0)) {
      String json = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return Optional.of(ConnectionSettings.parse(name, json));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (IOException e) {
      throw StorageFailures.toWeirException("reading the connection " + name, e);
    }
  }

  /** Like {@link #find}, but throws RESOURCE_NOT_FOUND if the connection does not exist. */
  public ConnectionSettings require(String name) {
    return find(name).orElseThrow(() -> unknown(name));
  }

  /** Returns the error for a connection that does not exist. */
  public static WeirException unknown(String name) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "there is no connection " + name,
        "Run SHOW CONNECTIONS to list the connections.");
  }

  /** Returns all connections, ordered by name. */
  public List<ConnectionSettings> list() {
    List<ConnectionSettings> all = new ArrayList<>();
    try {
      for (ObjectInfo object : store.list(FOLDER, "", MAX)) {
        String key = object.key();
        if (key.endsWith(END)) {
          find(key.substring(FOLDER.length(), key.length() - END.length())).ifPresent(all::add);
        }
      }
      return all;
    } catch (IOException e) {
      throw StorageFailures.toWeirException("listing the connections", e);
    }
  }

  /** Creates or replaces a connection. */
  public void put(ConnectionSettings settings) {
    try {
      var unused =
          store.put(
              FOLDER + settings.name() + END,
              settings.toJson().getBytes(StandardCharsets.UTF_8),
              PutCondition.NONE);
    } catch (IOException e) {
      throw StorageFailures.toWeirException("writing the connection " + settings.name(), e);
    }
  }

  public void delete(String name) {
    try {
      store.delete(List.of(FOLDER + name + END));
    } catch (IOException e) {
      throw StorageFailures.toWeirException("deleting the connection " + name, e);
    }
  }
}
