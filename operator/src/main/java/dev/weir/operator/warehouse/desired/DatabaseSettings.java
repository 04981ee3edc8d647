package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.ExternalService;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The connection settings of a Warehouse's metadata DB. Immutable.
 *
 * @param url the JDBC URL
 * @param secret the Secret with the user name and password; null to connect without credentials
 * @param external whether the database is external, in which case the Secret may also contain its
 *     CA
 */
public record DatabaseSettings(String url, @Nullable String secret, boolean external) {
  static final String USERNAME = "username";
  static final String PASSWORD = "password";

  public static DatabaseSettings of(Warehouse warehouse) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    var database = warehouse.getSpec().database();
    ExternalService external = database == null ? null : database.external();
    if (external == null) {
      return new DatabaseSettings(
          "jdbc:postgresql://"
              + names.host(names.database())
              + ":"
              + WarehouseNames.DATABASE_PORT
              + "/"
              + WarehouseNames.MANAGED_NAME,
          names.database(),
          false);
    }
    return new DatabaseSettings(
        external.url(), external.secretRef() == null ? null : external.secretRef().name(), true);
  }

  /** Adds the settings to a pod. */
  void addTo(ComponentPodBuilder pod) {
    pod.environment(PodEnvironment.DATABASE_URL, url);
    if (secret == null) {
      return;
    }
    pod.secretVolume(
        "database",
        PodEnvironment.DATABASE_FOLDER,
        secret,
        // The generated Secret is mounted whole, because a rotation adds a key to it.
        external ? Map.of(USERNAME, "username", PASSWORD, "password") : Map.of());
    if (external) {
      pod.optionalSecretVolume(
          "database-ca",
          PodEnvironment.DATABASE_CA_FOLDER,
          secret,
          Map.of("ca.crt", PodEnvironment.DATABASE_CA_FILE));
    }
  }
}
