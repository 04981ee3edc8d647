package dev.weir.contracts.error;

/** Shortens strings that messages quote. */
public final class Excerpts {
  private Excerpts() {}

  /** Returns at most {@code lengthMax} characters, followed by an ellipsis if there are more. */
  public static String of(String text, int lengthMax) {
    return text.length() <= lengthMax ? text : text.substring(0, lengthMax) + "…";
  }
}
