package dev.weir.apply;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.user.ServiceUser;
import java.util.Map;

/**
 * Stores the tokens of service users: in Kubernetes Secrets or, in standalone mode, in directories.
 * Reads and writes fail with ALREADY_EXISTS if the Secret was not created for the resource.
 */
public interface TokenSecrets {
  String USERNAME_KEY = "username";
  String TOKEN_KEY = "token";

  /** Returns the keys and values of the Secret, never from a cache; none if it does not exist. */
  Map<String, String> load(ServiceUser resource);

  /** Creates the Secret or sets some of its keys. Each value is replaced atomically. */
  void store(ServiceUser resource, Map<String, String> values);

  /** Deletes the Secret, unless it is foreign or the garbage collector deletes it. */
  default void delete(ServiceUser resource, String secretName) {}

  /** Returns the failure for a Secret that was not created for the resource. */
  static WeirException foreign(ServiceUser resource) {
    return new WeirException(
        ErrorCode.ALREADY_EXISTS,
        "the Secret \""
            + resource.secretNameOrDefault()
            + "\" exists and does not belong to this resource",
        "delete that Secret, or create the resource again with another spec.secretName");
  }
}
