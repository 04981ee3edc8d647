package dev.weir.engine.federation.lake;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.weir.contracts.config.StoreLocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Iceberg REST catalog of a connection.
 *
 * @param uri the base URL, without {@code /v1}
 * @param tokenUri the OAuth2 token endpoint; null for the catalog's own
 * @param signingName the AWS service in SigV4 signatures, such as {@code glue}
 * @param allowedLocations the only directories from which files are read
 * @param vendedCredentials whether the catalog supplies the store's credentials
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record CatalogSettings(
    String uri,
    @Nullable String warehouse,
    Auth auth,
    @Nullable String tokenUri,
    @Nullable String scope,
    @Nullable String signingName,
    @Nullable String signingRegion,
    List<String> allowedLocations,
    Boolean vendedCredentials) {

  /** The authentication method of a catalog. */
  public enum Auth {
    @JsonProperty("None")
    NONE,
    @JsonProperty("Bearer")
    BEARER,
    @JsonProperty("OAuth2")
    OAUTH2,
    @JsonProperty("SigV4")
    SIGV4
  }

  public CatalogSettings {
    uri = uri == null ? "" : uri.replaceFirst("/$", "");
    auth = auth == null ? Auth.NONE : auth;
    allowedLocations = allowedLocations == null ? List.of() : List.copyOf(allowedLocations);
    vendedCredentials = Boolean.TRUE.equals(vendedCredentials);
  }

  /** Returns the parsed {@link #allowedLocations}. */
  public List<StoreLocation> locations() {
    return allowedLocations.stream().map(StoreLocation::parse).toList();
  }

  /** Returns the URL that receives the OAuth2 client credentials. */
  public String tokenEndpoint() {
    return tokenUri == null ? uri + "/v1/oauth/tokens" : tokenUri;
  }
}
