package dev.weir.crds;

/** Derives the slugs that identify dashboards, notebooks and reports in URL paths. */
public final class Slugs {

  private Slugs() {}

  /** Returns {@code NAME} in the default namespace, and {@code NAMESPACE~NAME} in any other. */
  public static String of(WeirResource<?, ?> resource) {
    String namespace = resource.namespaceOrDefault();
    String name = resource.getMetadata().getName();
    return namespace.equals(ApiGroup.DEFAULT_NAMESPACE) ? name : namespace + "~" + name;
  }
}
