package dev.weir.engine.federation;

import dev.weir.contracts.config.S3Endpoints;
import dev.weir.contracts.config.StoreLocation;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.lake.BucketSettings;
import dev.weir.engine.federation.lake.CatalogSettings;
import dev.weir.engine.federation.lake.StoreSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the settings of Iceberg and Bucket connections, without network access. Stateless. */
final class LakeSettingsCheck {
  private static final int LOCATIONS_MAX = 100;
  private static final int TABLES_MAX = 500;
  private static final int REFRESH_SECONDS_MAX = 86_400;
  private static final Pattern AWS_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");
  private static final Pattern TABLE_NAME = Pattern.compile("[a-z][a-z0-9_]{0,127}");

  private LakeSettingsCheck() {}

  /**
   * Validates the settings.
   *
   * @throws WeirException INVALID_RESOURCE
   */
  static void check(ConnectionSettings settings) {
    if (settings.type() == DatabaseType.ICEBERG) {
      require(
          settings.catalog() != null,
          "a connection of type Iceberg needs catalog",
          "Set catalog.uri and catalog.allowedLocations.");
      checkCatalog(settings.catalog(), settings.requireTls());
    } else {
      require(
          settings.bucket() != null,
          "a connection of type Bucket needs bucket",
          "Set bucket.location.");
      checkTables(settings);
    }
    List<StoreLocation> locations = settings.locations();
    require(
        locations.stream().noneMatch(location -> location.prefix().matches(".*[?*].*")),
        "a location cannot contain ? or *",
        "Specify a directory, and put a SAS token in the credentials.");
    require(
        settings.refreshSeconds() >= 0 && settings.refreshSeconds() <= REFRESH_SECONDS_MAX,
        "refreshSeconds must be from 0 to " + REFRESH_SECONDS_MAX,
        "Omit it to use its default.");
    StoreSettings store = settings.store();
    require(
        AWS_NAME.matcher(store.region()).matches(),
        "store.region is not valid",
        "Write a region such as eu-west-1.");
    require(
        store.region().equals(S3Endpoints.DEFAULT_REGION)
            || locations.stream().anyMatch(location -> location.kind() == StoreLocation.Kind.S3),
        "store.region applies only to S3",
        "Remove store.region.");
    if (store.endpoint() != null) {
      checkUrl("store.endpoint", store.endpoint(), settings.requireTls());
      require(
          locations.stream().map(StoreLocation::host).distinct().count() == 1,
          "store.endpoint cannot serve both S3 and Azure, or several Azure accounts",
          "Remove store.endpoint, or create one connection for each store.");
    }
  }

  private static void checkCatalog(CatalogSettings catalog, boolean requireTls) {
    checkUrl("catalog.uri", catalog.uri(), requireTls);
    checkUrl("catalog.tokenUri", catalog.tokenEndpoint(), requireTls);
    require(
        catalog.auth() == CatalogSettings.Auth.OAUTH2
            || (catalog.tokenUri() == null && catalog.scope() == null),
        "catalog.tokenUri and catalog.scope apply only to OAuth2",
        "Remove them, or set catalog.auth to OAuth2.");
    boolean signed = catalog.auth() == CatalogSettings.Auth.SIGV4;
    require(
        Stream.of(catalog.signingName(), catalog.signingRegion())
            .allMatch(name -> name == null ? !signed : signed && AWS_NAME.matcher(name).matches()),
        "catalog.signingName and catalog.signingRegion are required for SigV4, and not allowed otherwise",
        "For SigV4, set a service such as glue and a region such as eu-west-1.");
    require(
        !catalog.allowedLocations().isEmpty() && catalog.allowedLocations().size() <= LOCATIONS_MAX,
        "catalog.allowedLocations needs 1 to " + LOCATIONS_MAX + " locations",
        "List the directories that contain the catalog's tables, such as s3://lake/warehouse.");
  }

  private static void checkTables(ConnectionSettings settings) {
    List<BucketSettings.Table> tables = settings.bucket().tables();
    require(
        tables.size() <= TABLES_MAX,
        "bucket.tables has more than " + TABLES_MAX + " tables",
        "Create several connections.");
    Set<String> names = new HashSet<>();
    for (BucketSettings.Table table : tables) {
      String name = table.schema() + "." + table.name();
      require(
          TABLE_NAME.matcher(table.schema()).matches()
              && TABLE_NAME.matcher(table.name()).matches(),
          "invalid table name " + name + " in bucket.tables",
          "Use lower-case letters, digits and _, and start with a letter.");
      require(
          names.add(name),
          "bucket.tables declares " + name + " twice",
          "Rename or remove one of them.");
      require(
          settings.exposes(table.schema()),
          "the schema of " + name + " is not in schemas",
          "Add it, or remove schemas.");
      require(
          StoreLocation.isRelativePath(table.path()),
          "the path of " + name + " is not valid",
          "Write a directory below bucket.location, without the segments . and .. or empty segments.");
    }
  }

  /** The messages omit the URL, which may contain a password. */
  private static void checkUrl(String field, String url, boolean requireTls) {
    require(
        isPlainUrl(url),
        field + " is not a valid URL",
        "Write https://HOST[:PORT][/PATH], without credentials or a query.");
    require(
        !requireTls || url.startsWith("https:"),
        field + " does not use TLS",
        "Use https, or set requireTls to false.");
  }

  private static boolean isPlainUrl(String url) {
    try {
      return url.matches("https?://[^@?#]+") && new URI(url).getHost() != null;
    } catch (URISyntaxException malformed) {
      return false;
    }
  }

  private static void require(boolean valid, String message, String hint) {
    if (!valid) {
      throw new WeirException(ErrorCode.INVALID_RESOURCE, message, hint);
    }
  }
}
