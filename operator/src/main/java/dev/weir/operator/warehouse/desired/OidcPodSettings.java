package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.warehouse.security.Oidc;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Mounts the Secrets of {@code spec.auth.oidc} into the meta pods, the only pods that call the
 * identity provider. The volumes are optional: without them only single sign-on fails.
 */
final class OidcPodSettings {
  private OidcPodSettings() {}

  static void addTo(ComponentPodBuilder pod, @Nullable Oidc oidc) {
    if (oidc == null || !isMountable(oidc.clientSecretRef())) {
      return;
    }
    SecretKeyRef client = oidc.clientSecretRef();
    SecretKeyRef ca = isMountable(oidc.caSecretRef()) ? oidc.caSecretRef() : null;
    Map<String, String> files = new HashMap<>(Map.of(client.key(), client.key()));
    if (ca != null && ca.name().equals(client.name())) {
      files.put(ca.key(), ca.key());
    } else if (ca != null) {
      pod.optionalSecretVolume("oidc-ca", folder(ca), ca.name(), Map.of(ca.key(), ca.key()));
    }
    pod.environment(PodEnvironment.SECRETS, PodEnvironment.SECRETS_FOLDER)
        .optionalSecretVolume("oidc", folder(client), client.name(), files);
  }

  /** The schema allows keys that no Secret can have. Mounting one would make the pod invalid. */
  private static boolean isMountable(@Nullable SecretKeyRef ref) {
    return ref != null && ref.key().matches("(?!\\.\\.|\\.$)[-._a-zA-Z0-9]+");
  }

  private static String folder(SecretKeyRef ref) {
    return PodEnvironment.SECRETS_FOLDER + "/" + ref.name();
  }
}
