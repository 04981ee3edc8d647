package dev.weir.storage.s3;

import dev.weir.storage.StoreCredentials.AccessKey;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;

/** Signs GET requests to AWS services other than S3 with Signature Version 4. Immutable. */
public record SigV4Signer(String service, String region) {
  /** Returns the headers to add to a request. */
  public Map<String, String> signHeaders(URI uri, AccessKey key, Instant now) {
    Map<String, String> headers = new HashMap<>();
    sign(request(uri, key, now))
        .forEachHeader((name, values) -> headers.put(name, values.getFirst()));
    return headers;
  }

  /** Returns the URL with the signature in its query. */
  public URI presign(URI uri, AccessKey key, Instant now, Duration lifetime) {
    return sign(request(uri, key, now)
            .putProperty(AwsV4HttpSigner.AUTH_LOCATION, AuthLocation.QUERY_STRING)
            .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, lifetime))
        .getUri();
  }

  private SignRequest.Builder<AwsCredentials> request(URI uri, AccessKey key, Instant now) {
    return SignRequest.builder(SdkCredentials.of(key.id(), key.secret(), key.sessionToken()))
        .request(SdkHttpRequest.builder().method(SdkHttpMethod.GET).uri(uri).build())
        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
        .putProperty(AwsV4HttpSigner.SIGNING_CLOCK, Clock.fixed(now, ZoneOffset.UTC));
  }

  private static SdkHttpRequest sign(SignRequest.Builder<AwsCredentials> request) {
    return AwsV4HttpSigner.create().sign(request.build()).request();
  }
}
