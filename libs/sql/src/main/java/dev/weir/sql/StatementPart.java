package dev.weir.sql;

/**
 * A range of a statement whose meaning depends on the SQL dialect, as a parser reports it through
 * {@link TokenCursor#report}.
 *
 * @param end the offset after the last UTF-16 unit
 */
public record StatementPart(Kind kind, int start, int end) {
  /** The content of a part. */
  public enum Kind {
    /** A query, expression or clause that the parser passes on unparsed. */
    FRAGMENT,
    /** A column type. */
    TYPE,
    /** The name of the table that a statement writes to or alters. */
    TARGET,
    /** The name of a namespace. */
    NAMESPACE
  }
}
