package dev.weir.crds.condition;

/** The condition types, in the order in which a status lists them. */
public enum ConditionType {
  /** The actual state matches the spec. Summarizes all other conditions. */
  READY("Ready"),
  /** The spec is valid. */
  ACCEPTED("Accepted"),
  /** Every object that the spec references exists and is usable. */
  RESOLVED_REFS("ResolvedRefs"),
  /** A change is in progress. kstatus waits while this is true. */
  RECONCILING("Reconciling"),
  /** Retrying cannot make the resource ready. Present only while true; kstatus then fails. */
  STALLED("Stalled"),
  /** The resource is only partly working: replicas are missing, or its last run failed. */
  DEGRADED("Degraded"),
  /** The resource is scaled to zero. An idle cluster resumes with the next query. */
  SUSPENDED("Suspended"),
  /** The only node of an idle cluster has released its memory. Present only if it is configured. */
  STANDBY("Standby");

  private final String text;

  ConditionType(String text) {
    this.text = text;
  }

  /** Returns the type as it appears in a status. */
  public String text() {
    return text;
  }
}
