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
   * Annotation that marks a dashboard or notebook as synchronized from a file, Git or the API
   * server. Edits to such an object in the web app would be overwritten. The annotation's value
   * names the source.
   */
  public static final String MANAGED_BY = NAME + "/managed-by";

  /** The annotation that certifies a managed dashboard, model or notebook: "true" or "false". */
  public static final String CERTIFIED = NAME + "/certified";

  /** The annotation with the note of a {@link #CERTIFIED} mark. */
  public static final String CERTIFIED_NOTE = NAME + "/certified-note";

  private ApiGroup() {}
}
