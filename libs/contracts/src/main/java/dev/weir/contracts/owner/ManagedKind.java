package dev.weir.contracts.owner;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kinds of object that a resource can manage. */
public enum ManagedKind {
  TABLE("Table"),
  USER("ServiceUser"),
  ROLE("WarehouseRole"),
  CONNECTION("Connection"),
  STREAM("Stream"),
  MODEL("Model"),
  DASHBOARD("Dashboard"),
  NOTEBOOK("Notebook"),
  REPORT("Report");

  private final String resourceKind;

  ManagedKind(String resourceKind) {
    this.resourceKind = resourceKind;
  }

  /** Finds the kind of object that a kind of resource, such as WarehouseRole, manages. */
  public static Optional<ManagedKind> find(String resourceKind) {
    return Arrays.stream(values())
        .filter(kind -> kind.resourceKind.equals(resourceKind))
        .findFirst();
  }

  public String resourceKind() {
    return resourceKind;
  }

  /** Returns the noun for messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether the metadata DB stores the object, under the slug of its resource. */
  public boolean isWebContent() {
    return this == MODEL || this == DASHBOARD || this == NOTEBOOK || this == REPORT;
  }
}
