package dev.weir.server.component;

/**
 * The health of a component of this process.
 *
 * @param name the component name
 * @param ready whether the component is working
 * @param detail a human-readable explanation
 */
public record ComponentStatus(String name, boolean ready, String detail) {
  /** The name of the meta component. */
  public static final String META = "meta";
}
