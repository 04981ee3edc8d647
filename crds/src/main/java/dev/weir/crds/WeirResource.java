package dev.weir.crds;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;

/**
 * Base class of Weir's custom resources, all of which are namespaced.
 *
 * @param <S> the spec type
 * @param <T> the status type
 */
public abstract class WeirResource<S, T extends WeirStatus> extends CustomResource<S, T>
    implements Namespaced {

  /** Returns the namespace, or {@link ApiGroup#DEFAULT_NAMESPACE} if none is set. */
  public String namespaceOrDefault() {
    String namespace = getMetadata().getNamespace();
    return namespace == null || namespace.isBlank() ? ApiGroup.DEFAULT_NAMESPACE : namespace;
  }

  /** Returns the kind, namespace and name for messages, such as {@code Table default/flights}. */
  public String label() {
    return getKind() + " " + namespaceOrDefault() + "/" + getMetadata().getName();
  }
}
