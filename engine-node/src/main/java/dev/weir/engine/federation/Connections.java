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
 * The settings of all connections, in the object store, where every node finds them. They are no
 * part of the catalog, which users with the right to create may write to. Thread-safe.
 */
public final class Connections {
  private static final String FOLDER = "connections/";
  private static final String END = ".json";

  /** In all: each is a secret and a database that somebody has to care for. */
  private static final int MAX = 1_000;

  private final ObjectStore store;

  /** Keeps them in {@code store}. */
  public Connections(ObjectStore store) {
    this.store = store;
  }

  /** The connection of that name. */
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

  /** As {@link #find}; fails with RESOURCE_NOT_FOUND. */
  public ConnectionSettings require(String name) {
    return find(name).orElseThrow(() -> unknown(name));
  }

  /** The failure of who names a connection that is not there. */
  public static WeirException unknown(String name) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "there is no connection " + name,
        "SHOW CONNECTIONS lists them.");
  }

  /** All of them, by name. */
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

  /** Adds a connection, or replaces the one of that name. */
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

  /** Forgets a connection. */
  public void delete(String name) {
    try {
      store.delete(List.of(FOLDER + name + END));
    } catch (IOException e) {
      throw StorageFailures.toWeirException("deleting the connection " + name, e);
    }
  }
}
