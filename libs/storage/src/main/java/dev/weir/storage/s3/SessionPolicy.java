package dev.weir.storage.s3;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.config.CredentialVending;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.storage.CredentialVendor;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the IAM policy that restricts an STS session to one directory. Pure functions. */
final class SessionPolicy {
  /** The limit of AWS and MinIO. */
  private static final int BYTES_MAX = 2_048;

  /** Wildcards and variables. Not every store implements the escapes that AWS has for them. */
  private static final Pattern SPECIAL = Pattern.compile("[*?$]");

  private static final List<String> READ = List.of("s3:GetObject");
  private static final List<String> WRITE =
      List.of("s3:PutObject", "s3:DeleteObject", "s3:AbortMultipartUpload");

  private SessionPolicy() {}

  /**
   * Returns the policy as JSON.
   *
   * @throws WeirException PERMISSION_DENIED if no policy can express the directory
   */
  static String of(StorageConfig.S3 store, CredentialVendor.Access access) {
    String directory =
        (store.prefix().isEmpty() ? "" : store.prefix() + "/") + access.directory() + "/";
    if (SPECIAL.matcher(directory).find()) {
      throw refused(directory, "contains *, ? or $, which a policy would read as a pattern");
    }
    String bucket = "arn:" + partition(store.region()) + ":s3:::" + store.bucket();
    String root = bucket + "/" + directory;
    ObjectNode policy = JsonMappers.STRICT.createObjectNode().put("Version", "2012-10-17");
    ArrayNode statements = policy.putArray("Statement");
    List<String> actions =
        access.writable() ? Stream.concat(READ.stream(), WRITE.stream()).toList() : READ;
    statements.add(statement("Allow", actions, below(root, access.included())));
    statements.add(
        when(
            statement("Allow", List.of("s3:ListBucket"), List.of(bucket)),
            "s3:prefix",
            directory + "*"));
    if (!access.hidden().isEmpty()) {
      statements.add(statement("Deny", actions, below(root, access.hidden())));
    }
    if (access.writable() && !access.immutable().isEmpty()) {
      statements.add(statement("Deny", WRITE, below(root, access.immutable())));
    }
    if (StsEndpoint.findAmazonUrl(store).isPresent()) {
      // The bucket's default encryption may use KMS, even if Weir requests none.
      statements.add(
          when(
              statement("Allow", List.of("kms:Decrypt", "kms:GenerateDataKey"), List.of("*")),
              "kms:ViaService",
              "s3.*"));
    }
    if (store.credentialVending() instanceof CredentialVending vending
        && vending.roleArn() == null) {
      // Unless it is denied, an older MinIO lets a session create a service account that has all of
      // Weir's access (CVE-2025-62506). Stores that require a role may reject this action's name.
      statements.addObject().put("Effect", "Deny").putArray("Action").add("admin:*");
    }
    String json = policy.toString();
    if (json.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
      throw refused(directory, "is too long for a policy of " + BYTES_MAX + " bytes");
    }
    return json;
  }

  private static String partition(String region) {
    if (region.startsWith("cn-")) {
      return "aws-cn";
    }
    return region.startsWith("us-gov-") ? "aws-us-gov" : "aws";
  }

  private static List<String> below(String root, List<String> patterns) {
    return patterns.stream().map(root::concat).toList();
  }

  private static ObjectNode statement(String effect, List<String> actions, List<String> resources) {
    ObjectNode statement = JsonMappers.STRICT.createObjectNode().put("Effect", effect);
    actions.forEach(statement.putArray("Action")::add);
    resources.forEach(statement.putArray("Resource")::add);
    return statement;
  }

  private static ObjectNode when(ObjectNode statement, String key, String pattern) {
    statement.putObject("Condition").putObject("StringLike").put(key, pattern);
    return statement;
  }

  private static WeirException refused(String directory, String cause) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "credentials cannot be restricted to " + directory + ": the path " + cause,
        "Read the table through SQL, or copy it to a table with a short, plain location.");
  }
}
