package dev.weir.apply;

import dev.weir.crds.WeirResource;
import dev.weir.crds.kind.Kind;
import java.util.List;
import java.util.Optional;

/** Looks up referenced resources in the API server or, in standalone mode, in the local store. */
public interface ResourceLookup {

  /** Returns the stored resource, including its status. */
  Optional<? extends WeirResource<?, ?>> find(Kind kind, String namespace, String name);

  /**
   * Lists the stored resources of the same kind and warehouse as {@code resource}, including those
   * that are being deleted. The default suits a caller that has a single resource.
   */
  default List<? extends WeirResource<?, ?>> listPeers(WeirResource<?, ?> resource) {
    return List.of();
  }

  /** Returns the Secrets of service users. */
  TokenSecrets tokenSecrets();
}
