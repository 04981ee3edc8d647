package dev.weir.operator.install;

import dev.weir.crds.ApiGroup;
import dev.weir.crds.kind.Kind;
import dev.weir.operator.apply.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the ValidatingWebhookConfiguration and names the webhook's objects. Has no side effects.
 */
public final class WebhookObjects {
  /** The Secret with the webhook's certificate, in the operator's namespace. */
  public static final String SECRET = Labels.OPERATOR + "-webhook";

  /**
   * The webhook port of the operator's Service, which is also the Kubernetes default for webhooks.
   */
  public static final int SERVICE_PORT = 443;

  private static final int TIMEOUT_SECONDS = 5;

  /**
   * The match condition that skips deletions and changes that affect only metadata, such as
   * finalizers and labels.
   */
  private static final String SPEC_CHANGED =
      "!has(object.metadata.deletionTimestamp) && (oldObject == null || object.spec !="
          + " oldObject.spec)";

  private WebhookObjects() {}

  /**
   * Returns the configuration's name. It includes the operator's namespace because the object is
   * cluster-scoped.
   */
  public static String configuration(String namespace) {
    return Labels.OPERATOR + "-" + namespace;
  }

  /**
   * Builds the configuration with its rules and Service reference. The operator adds the CA bundle
   * and the secret path at run time.
   */
  static HasMetadata validatingWebhook(
      String namespace, Set<String> watchedNamespaces, Map<String, String> labels) {
    return new ValidatingWebhookConfigurationBuilder()
        .withNewMetadata()
        .withName(configuration(namespace))
        .withLabels(labels)
        .endMetadata()
        .addNewWebhook()
        .withName("resources." + ApiGroup.NAME)
        .withAdmissionReviewVersions("v1")
        .withNewClientConfig()
        .withNewService()
        .withName(Labels.OPERATOR)
        .withNamespace(namespace)
        .withPort(SERVICE_PORT)
        .endService()
        .endClientConfig()
        .withFailurePolicy("Ignore")
        .withMatchPolicy("Equivalent")
        .withSideEffects("None")
        .withTimeoutSeconds(TIMEOUT_SECONDS)
        .withNamespaceSelector(watched(watchedNamespaces))
        .addNewRule()
        .withApiGroups(ApiGroup.NAME)
        .withApiVersions(ApiGroup.VERSION)
        .withOperations("CREATE", "UPDATE")
        .withResources(Arrays.stream(Kind.values()).map(Kind::plural).toList())
        .withScope("Namespaced")
        .endRule()
        .addNewMatchCondition()
        .withName("other-specification")
        .withExpression(SPEC_CHANGED)
        .endMatchCondition()
        .endWebhook()
        .build();
  }

  private static @Nullable LabelSelector watched(Set<String> namespaces) {
    return namespaces.isEmpty()
        ? null
        : new LabelSelectorBuilder()
            .addNewMatchExpression()
            .withKey("kubernetes.io/metadata.name")
            .withOperator("In")
            .withValues(namespaces.stream().sorted().toList())
            .endMatchExpression()
            .build();
  }
}
