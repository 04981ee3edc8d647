package dev.weir.contracts.query;

/**
 * Ids of users and roles. An id is the name plus a generation that counts the holders of that name,
 * so a user or role that is dropped and created again inherits nothing. Generation 0 is the bare
 * name, which is how earlier releases stored references. Ids are stored and compared, never shown.
 */
public final class Ids {
  /** A control character, which no name can contain. */
  private static final char SEPARATOR = '\u001f';

  private Ids() {}

  /** The id of a generation of a name. */
  public static String of(String name, int generation) {
    return generation == 0 ? name : name + SEPARATOR + generation;
  }

  /** The name in an id. */
  public static String name(String id) {
    int separator = id.indexOf(SEPARATOR);
    return separator < 0 ? id : id.substring(0, separator);
  }
}
