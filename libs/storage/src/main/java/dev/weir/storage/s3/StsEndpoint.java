package dev.weir.storage.s3;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.WebIdentity;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import io.minio.credentials.Credentials;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;
import software.amazon.awssdk.utils.FunctionalUtils;

/**
 * The actions of a security token service. Thread-safe.
 *
 * <p>An action returns credentials with an expiration. It throws {@link StoreUnreachableException}
 * if a retry may succeed, and {@link StoreRejectedException} otherwise.
 */
final class StsEndpoint {
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int MESSAGE_LENGTH_MAX = 500;
  private static final Pattern AMAZON_S3 = Pattern.compile(".+\\.(amazonaws\\.com(\\.cn)?)");

  /** Error codes that are transient, although they arrive with status 400. */
  private static final Set<String> TRANSIENT = Set.of("IDPCommunicationError", "Throttling");

  private final HttpUrl url;
  private final StsClient client;

  /**
   * Creates the client without sending a request. Every setting is explicit, because the SDK's
   * defaults come from the environment, the user's profile and the instance metadata service.
   */
  StsEndpoint(HttpUrl url, String region) {
    this.url = url;
    this.client =
        StsClient.builder()
            .endpointOverride(url.uri())
            .region(Region.of(region))
            .credentialsProvider(AnonymousCredentialsProvider.create())
            .defaultsMode(DefaultsMode.STANDARD)
            .fipsEnabled(false)
            .dualstackEnabled(false)
            .httpClient(UrlConnectionHttpClient.create(StsEndpoint::connect))
            .overrideConfiguration(
                settings ->
                    settings
                        .defaultProfileFile(ProfileFile.aggregator().build())
                        .addExecutionInterceptor(new ExactPath(url.encodedPath()))
                        .retryStrategy(AwsRetryStrategy.doNotRetry()))
            .build();
  }

  private static HttpURLConnection connect(URI uri) {
    var connection =
        (HttpURLConnection) FunctionalUtils.invokeSafely(() -> uri.toURL().openConnection());
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    return connection;
  }

  /**
   * Returns the STS endpoint of a web identity. It is not guessed for stores other than Amazon S3,
   * because whichever server receives the token can assume the role.
   *
   * @throws WeirException INVALID_CONFIGURATION if it is missing or invalid
   */
  static HttpUrl urlOf(WebIdentity identity, StorageConfig.S3 bucket) {
    String configured =
        Optional.ofNullable(identity.stsEndpoint()).or(() -> findAmazonUrl(bucket)).orElse(null);
    HttpUrl url = configured == null ? null : HttpUrl.parse(configured);
    if (url == null || !url.username().isEmpty()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          configured == null
              ? "web identity requires an STS endpoint, because "
                  + bucket.endpoint()
                  + " is not Amazon S3"
              : "the STS endpoint is not an http or https URL without credentials",
          "Set webIdentity.stsEndpoint of the bucket, or AWS_ENDPOINT_URL_STS. MinIO and Ceph serve STS at their S3 endpoint.");
    }
    return url;
  }

  /** Returns the regional endpoint of AWS STS, if the bucket is in Amazon S3. */
  static Optional<String> findAmazonUrl(StorageConfig.S3 bucket) {
    Matcher amazon = AMAZON_S3.matcher(HttpUrl.get(bucket.endpoint()).host());
    return amazon.matches()
        ? Optional.of("https://sts." + bucket.region() + "." + amazon.group(1))
        : Optional.empty();
  }

  /** Rereads the token file, because the kubelet replaces it. */
  Credentials assumeRole(WebIdentity identity) throws IOException {
    String token = TokenFiles.read(identity.tokenFile(), "web identity");
    AssumeRoleWithWebIdentityRequest request =
        AssumeRoleWithWebIdentityRequest.builder()
            .roleArn(identity.roleArn())
            .roleSessionName("weir")
            .webIdentityToken(token)
            .build();
    return call(
        () -> client.assumeRoleWithWebIdentity(request).credentials(),
        token,
        "the web identity token for role " + identity.roleArn(),
        "Check that the role trusts the token's issuer, audience and ServiceAccount, and that the token has not expired.");
  }

  Credentials assumeRole(AssumeRoleRequest request, Credentials caller) throws IOException {
    var key =
        StaticCredentialsProvider.create(
            SdkCredentials.of(caller.accessKey(), caller.secretKey(), caller.sessionToken()));
    AssumeRoleRequest signed =
        request.toBuilder().overrideConfiguration(call -> call.credentialsProvider(key)).build();
    return call(
        () -> client.assumeRole(signed).credentials(),
        caller.sessionToken(),
        "AssumeRole",
        "Check that the store has STS, and that Weir's credentials may assume the role of credentialVending for its lifetime.");
  }

  @Override
  public String toString() {
    return "the STS at " + url;
  }

  /**
   * The SDK's exceptions are not retained, because they may quote a credential.
   *
   * @param token a secret that an error response may quote
   */
  private Credentials call(
      Supplier<software.amazon.awssdk.services.sts.model.@Nullable Credentials> action,
      @Nullable String token,
      String subject,
      String hint)
      throws IOException {
    try {
      var issued = action.get();
      if (issued != null && issued.accessKeyId() != null && issued.secretAccessKey() != null) {
        return TemporaryCredentials.of(
            issued.accessKeyId(),
            issued.secretAccessKey(),
            issued.sessionToken(),
            issued.expiration());
      }
    } catch (AwsServiceException error) {
      int status = error.statusCode();
      String code = error.awsErrorDetails().errorCode();
      String quoted =
          code == null
              ? "HTTP status " + status
              : code + ": " + error.awsErrorDetails().errorMessage();
      String detail =
          Excerpts.of(
              token == null ? quoted : quoted.replace(token, "[token]"), MESSAGE_LENGTH_MAX);
      if ((status >= 500 && status != 501)
          || status == 429
          || (code != null && TRANSIENT.contains(code))) {
        throw new StoreUnreachableException(this + " is unavailable: " + detail, null);
      }
      throw new StoreRejectedException(this + " rejected " + subject + ": " + detail, hint, null);
    } catch (SdkException failure) {
      if (failure.getCause() instanceof IOException cause) {
        throw new StoreUnreachableException(
            this + " did not respond: " + cause.getMessage(), cause);
      }
    }
    throw new StoreRejectedException(
        this + " returned no credentials",
        "Check that the STS endpoint is the URL of a security token service.",
        null);
  }

  /** Removes the slash that the SDK appends to the endpoint's path. */
  private record ExactPath(String path) implements ExecutionInterceptor {
    @Override
    public SdkHttpRequest modifyHttpRequest(
        Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
      return context.httpRequest().copy(request -> request.encodedPath(path));
    }
  }
}
