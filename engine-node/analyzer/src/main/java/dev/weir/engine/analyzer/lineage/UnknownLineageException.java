package dev.weir.engine.analyzer.lineage;

/** Signals that column lineage cannot be determined with certainty from a query's text. */
final class UnknownLineageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnknownLineageException() {
    super(null, null, false, false);
  }
}
