package dev.weir.engine.analyzer.lineage;

/** The text of a query does not tell for certain where its values come from. */
final class UncertainException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UncertainException() {
    super(null, null, false, false);
  }
}
