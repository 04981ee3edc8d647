package dev.weir.engine.analyzer.rollup;

/** Writes terms as SQL over the columns of a stored rollup. */
record StoredColumns(RollupShape shape, TermTypes types) {
  /**
   * Returns the SQL of a term, or refuses if the keys do not determine it.
   *
   * @param compared see {@link KeySet#addValue}
   */
  String write(Term term, boolean compared) {
    if (!term.readsRows()) {
      return term.sql();
    } else if (has(term) && (compared || KeySet.fits(types.of(term), false))) {
      return shape.columnOf(term.sql());
    }
    Refusal.unless(!term.arguments().isEmpty(), "the rollup lacks a key");
    StringBuilder sql = new StringBuilder(term.text().getFirst());
    for (int i = 0; i < term.arguments().size(); i++) {
      Term argument = term.arguments().get(i);
      sql.append(
          term.grain() != null && argument.readsRows()
              ? writeTruncated(argument, term.grain())
              : write(argument, term.kind() == Term.Kind.COMPARISON));
      sql.append(term.text().get(i + 1));
    }
    return sql.toString();
  }

  private String writeTruncated(Term timestamp, TimeGrains.Grain grain) {
    Term truncated = grain.truncate(timestamp);
    if (has(truncated)) {
      return shape.columnOf(truncated.sql());
    }
    // In some time zones, an hour is not within one day.
    if (grain == TimeGrains.Grain.DAY && TermTypes.TIMESTAMP.equals(timestamp.type())) {
      Term date = Term.cast(timestamp, "DATE");
      return has(date)
          ? "CAST(" + shape.columnOf(date.sql()) + " AS TIMESTAMP)"
          : writeTruncated(timestamp, TimeGrains.Grain.HOUR);
    }
    return write(timestamp, false);
  }

  private boolean has(Term term) {
    return shape.keys().contains(term.sql());
  }
}
