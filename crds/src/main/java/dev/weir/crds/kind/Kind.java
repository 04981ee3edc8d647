package dev.weir.crds.kind;

import dev.weir.crds.WeirResource;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.model.Model;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.report.Report;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.table.Table;
import dev.weir.crds.user.ServiceUser;
import dev.weir.crds.warehouse.Warehouse;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The resource kinds in the order in which they are applied: referenced kinds come first. */
public enum Kind {
  WAREHOUSE(
      Warehouse.class,
      false,
      "A lakehouse: object store, catalog, SQL gateway, web app and workers."),
  COMPUTE_CLUSTER(
      ComputeCluster.class,
      false,
      "A group of compute nodes that run queries and can scale with the load."),
  CONNECTION(
      Connection.class,
      true,
      "A connection to an external database whose tables queries can read."),
  TABLE(
      Table.class,
      true,
      "A table in a warehouse: its columns, primary key, storage layout and retention."),
  STREAM(
      Stream.class,
      true,
      "A continuous load of tables from Kafka, PostgreSQL or a prefix of the object store."),
  SERVICE_USER(
      ServiceUser.class,
      true,
      "A user for a program, whose token Weir stores in a Secret and rotates."),
  WAREHOUSE_ROLE(
      WarehouseRole.class,
      true,
      "A role in a warehouse: its members, privileges, row filters and column masks."),
  MODEL(
      Model.class,
      true,
      "A base table with joins, calculated columns and named measures, on which charts are built."),
  DASHBOARD(Dashboard.class, true, "A set of charts and filters over the tables of a warehouse."),
  NOTEBOOK(Notebook.class, true, "A document of text, query and chart cells."),
  REPORT(
      Report.class,
      true,
      "A dashboard, notebook or query result that is sent on a schedule or after a "
          + "table changes, optionally only if an alert condition holds."),
  BACKUP(Backup.class, false, "Backups of a warehouse to a bucket, taken once or on a schedule.");

  private final Class<? extends WeirResource<?, ?>> type;
  private final boolean content;
  private final String summary;

  Kind(Class<? extends WeirResource<?, ?>> type, boolean content, String summary) {
    this.type = type;
    this.content = content;
    this.summary = summary;
  }

  /** Returns the Java class of this kind's resources. */
  public Class<? extends WeirResource<?, ?>> type() {
    return type;
  }

  /**
   * Returns whether resources of this kind are the content of a warehouse, such as tables and
   * dashboards, rather than infrastructure. Content is applied the same way in standalone mode and
   * on Kubernetes.
   */
  public boolean isContent() {
    return content;
  }

  /** Returns a one-sentence description of the kind. */
  public String summary() {
    return summary;
  }

  /** Returns the value of the {@code kind} field, such as {@code ComputeCluster}. */
  public String text() {
    return type.getSimpleName();
  }

  /** Returns the plural name used in URLs, such as {@code computeclusters}. */
  public String plural() {
    return CustomResource.getCRDName(type).split("\\.", 2)[0];
  }

  /** Returns the short names for the command line, such as {@code cc}. */
  public List<String> shortNames() {
    return List.of(CustomResource.getShortNames(type));
  }

  /** Returns the kind of a resource. */
  public static Kind of(WeirResource<?, ?> resource) {
    return Arrays.stream(values())
        .filter(kind -> kind.type == resource.getClass())
        .findFirst()
        .orElseThrow();
  }

  /** Finds a kind by its name, plural or short name, ignoring case. */
  public static Optional<Kind> find(String name) {
    String lowerCaseName = name.toLowerCase(Locale.ROOT);
    return Arrays.stream(values())
        .filter(
            kind ->
                kind.text().toLowerCase(Locale.ROOT).equals(lowerCaseName)
                    || kind.plural().equals(lowerCaseName)
                    || kind.shortNames().contains(lowerCaseName))
        .findFirst();
  }
}
