package dev.weir.contracts.caller;

/**
 * IDs of users and roles. An ID is the name plus a generation that increases each time the name is
 * reused, so a user or role that is dropped and created again inherits nothing. Generation 0 is the
 * bare name, which is how earlier releases stored references. IDs are stored and compared, but
 * never displayed.
 */
public final class Ids {
  /**
   * Separates the name from the generation in an ID. It is a control character, which no name can
   * contain.
   */
  private static final char SEPARATOR = '\u001f';

  /** The ID of the built-in administrator, who cannot be dropped or lose a privilege. */
  public static final String BUILT_IN_ADMIN = "admin";

  private Ids() {}

  /** Returns the ID for a name and generation. */
  public static String of(String name, int generation) {
    return generation == 0 ? name : name + SEPARATOR + generation;
  }

  /** Returns the name part of an ID. */
  public static String name(String id) {
    int separator = id.indexOf(SEPARATOR);
    return separator < 0 ? id : id.substring(0, separator);
  }
}
