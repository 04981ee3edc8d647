package dev.weir.engine.stream.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.storage.StoreCredentials.AccessKey;
import dev.weir.storage.s3.AwsIdentity;
import dev.weir.storage.s3.SigV4Signer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Signs tokens for the IAM access control of Amazon MSK. A token is a presigned URL of the action
 * {@code kafka-cluster:Connect} in Base64. The login handler of {@code aws-msk-iam-auth} is not
 * used, because it accepts no key from a secret, and falls back to other identities.
 */
record MskIssuer(Supplier<AccessKey> keys, String region, InstantSource clock)
    implements Supplier<BearerTokens.Token> {
  private static final Duration LIFETIME = Duration.ofMinutes(15);

  /** Returns the current key of a secret. */
  static Supplier<AccessKey> secretKeys(SourceContext context, String secret) {
    return () ->
        new AccessKey(
            context.requireSecret(secret, "accessKey"),
            context.requireSecret(secret, "secretKey"),
            context.secret(secret, "sessionToken").orElse(null));
  }

  /** Returns the current key of the process. */
  static Supplier<AccessKey> processKeys(Map<String, String> environment, String region) {
    String hint =
        "Run the gateways as a ServiceAccount with an IAM role, or give the Stream a SASL secret"
            + " with accessKey and secretKey.";
    AwsIdentity identity;
    try {
      identity = new AwsIdentity(environment, region);
    } catch (WeirException e) {
      throw new WeirException(e.code(), "the gateway has no AWS identity: " + e.getMessage(), hint);
    }
    return () -> {
      try {
        return identity.load();
      } catch (IOException e) {
        throw new WeirException(
            ErrorCode.UNAVAILABLE,
            "cannot obtain AWS credentials for MSK: " + e.getMessage(),
            hint);
      }
    };
  }

  @Override
  public BearerTokens.Token get() {
    AccessKey key = keys.get();
    Instant now = clock.instant();
    URI action =
        URI.create("https://kafka." + region + ".amazonaws.com/?Action=kafka-cluster%3AConnect");
    String url =
        new SigV4Signer("kafka-cluster", region).presign(action, key, now, LIFETIME)
            + "&User-Agent=weir";
    return new BearerTokens.Token(
        Base64.getUrlEncoder().withoutPadding().encodeToString(url.getBytes(UTF_8)),
        now.plus(LIFETIME).toEpochMilli());
  }
}
