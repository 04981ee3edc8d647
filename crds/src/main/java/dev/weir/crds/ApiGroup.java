package dev.weir.crds;

/** The Kubernetes API group and version of all Weir resources. */
public final class ApiGroup {
  public static final String NAME = "weir.dev";
  public static final String VERSION = "v1alpha1";
  public static final String API_VERSION = NAME + "/" + VERSION;

  /**
   * Namespace of content resources that specify none. It is the only namespace in standalone mode.
   */
  public static final String DEFAULT_NAMESPACE = "default";

  /**
   * Annotation on dashboards and notebooks that are synchronized from a file, Git or the API
   * server, so that edits in the web app would be overwritten. Its value names the managing source.
   */
  public static final String MANAGED_BY = NAME + "/managed-by";

  private ApiGroup() {}
}
