package dev.weir.contracts.component;

/** The Weir version of this build. */
public final class WeirVersion {
  /** The Maven project version. */
  public static final String CURRENT = "0.2.0";

  private WeirVersion() {}
}
