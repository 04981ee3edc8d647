package dev.weir.client.apply;

import dev.weir.crds.WeirResource;
import dev.weir.crds.kind.Kind;
import java.util.Optional;

/** Looks up referenced resources in the API server or, in standalone mode, in the local store. */
@FunctionalInterface
public interface ResourceLookup {

  /** Returns the stored resource, including its status. */
  Optional<? extends WeirResource<?, ?>> find(Kind kind, String namespace, String name);
}
