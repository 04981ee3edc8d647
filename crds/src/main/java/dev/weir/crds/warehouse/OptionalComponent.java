package dev.weir.crds.warehouse;

import java.util.Locale;

/** The components that a Warehouse can run without, and the features that depend on each. */
public enum OptionalComponent {
  REDIS("a job queue and live updates outside the metadata DB, which carries that load instead"),
  CACHE("thumbnails, and the reuse of query results, exports and report images"),
  WORKER("dedicated, autoscaled pods for background jobs; the web pods run the jobs instead"),
  SEARCH("a shared, persistent search index; each web server builds its own at startup instead"),
  MAIL("reports, alerts and failure notices by mail"),
  INGRESS(
      "the web app, REST API and Iceberg catalog from outside the cluster, and links to them in reports");

  private final String features;

  OptionalComponent(String features) {
    this.features = features;
  }

  /**
   * Returns the status entry that reports this component as disabled.
   *
   * @param enableWith the field or environment variable that enables it
   */
  public DisabledComponent disabled(String enableWith) {
    return new DisabledComponent(name().toLowerCase(Locale.ROOT), features, enableWith);
  }
}
