package dev.weir.server.resources;

import dev.weir.apply.ResourceLookup;
import dev.weir.apply.TokenSecrets;
import dev.weir.crds.WeirResource;
import dev.weir.crds.kind.Kind;
import java.util.List;
import java.util.Optional;

/** Looks up resources in standalone mode, where all namespaces share one warehouse. */
record StoreLookup(ResourceStore store, TokenSecrets tokenSecrets) implements ResourceLookup {
  @Override
  public Optional<? extends WeirResource<?, ?>> find(Kind kind, String namespace, String name) {
    return store
        .find(new ResourceKey(kind.text(), namespace, name))
        .map(StandaloneReconciler::typed);
  }

  @Override
  public List<WeirResource<?, ?>> listPeers(WeirResource<?, ?> resource) {
    return list(resource.getKind());
  }

  List<WeirResource<?, ?>> list(String kind) {
    return store.list().stream()
        .filter(resource -> resource.key().kind().equals(kind))
        .<WeirResource<?, ?>>map(StandaloneReconciler::typed)
        .toList();
  }

  boolean hasAny(String kind) {
    return store.list().stream().anyMatch(resource -> resource.key().kind().equals(kind));
  }
}
