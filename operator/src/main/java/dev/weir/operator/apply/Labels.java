package dev.weir.operator.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The labels that identify the objects of one owner. Immutable.
 *
 * @param ownerKind the kind of the owning custom resource
 * @param owner the name of the owning custom resource
 * @param warehouse the name of the Warehouse that the owner is or belongs to
 */
public record Labels(String ownerKind, String owner, String warehouse) {
  /**
   * The operator's name, used as the managed-by value and as the server-side apply field manager.
   */
  public static final String OPERATOR = "weir-operator";

  /** The label that names the tool managing an object. */
  public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

  /** The label that names the Weir component, such as {@code meta} or {@code gateway}. */
  public static final String COMPONENT = "app.kubernetes.io/component";

  /** The label that names the Warehouse that a pod belongs to. */
  public static final String WAREHOUSE = "weir.dev/warehouse";

  /** The label that holds the kind of the owning resource. */
  public static final String OWNER_KIND = "weir.dev/owner-kind";

  private static final String NAME = "app.kubernetes.io/name";
  private static final String INSTANCE = "app.kubernetes.io/instance";
  private static final String WEIR = "weir";

  /** Returns the labels for every object of a component. */
  public Map<String, String> of(String component) {
    Map<String, String> labels = new LinkedHashMap<>(selector(component));
    labels.put(MANAGED_BY, OPERATOR);
    labels.put(OWNER_KIND, ownerKind);
    labels.put(WAREHOUSE, warehouse);
    return labels;
  }

  /**
   * Returns the pod selector of a component. It must never change, because workload selectors are
   * immutable.
   */
  public Map<String, String> selector(String component) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put(NAME, WEIR);
    labels.put(INSTANCE, owner);
    labels.put(COMPONENT, component);
    return labels;
  }

  /** Returns the selector for a component's pods across all owners in the warehouse. */
  public Map<String, String> ofWarehouse(String component) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put(WAREHOUSE, warehouse);
    labels.put(COMPONENT, component);
    return labels;
  }

  /** Returns the label selector that watches the objects owned by resources of this kind. */
  public static String watch(String ownerKind) {
    return MANAGED_BY + "=" + OPERATOR + "," + OWNER_KIND + "=" + ownerKind;
  }

  /**
   * Returns the name of the resource that owns a watched object, or an empty string if the label is
   * absent.
   */
  public static String ownerOf(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels == null ? "" : labels.getOrDefault(INSTANCE, "");
  }

  /** Returns whether an object belongs to this owner. */
  public boolean owns(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels != null
        && OPERATOR.equals(labels.get(MANAGED_BY))
        && ownerKind.equals(labels.get(OWNER_KIND))
        && owner.equals(labels.get(INSTANCE));
  }
}
