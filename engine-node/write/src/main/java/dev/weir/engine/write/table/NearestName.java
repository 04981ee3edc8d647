package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.Similarity;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Suggests the intended name for a misspelled one. */
public final class NearestName {
  private static final int LENGTH_MAX = 100;
  private static final int NAMES_SHOWN = 20;

  private NearestName() {}

  /** Returns the closest of {@code names}, if it is close enough to be a typo. */
  public static Optional<String> of(String wrong, Collection<String> names) {
    return wrong.length() > LENGTH_MAX
        ? Optional.empty()
        : Optional.ofNullable(Similarity.nearest(wrong, names));
  }

  /** Returns a COLUMN_NOT_FOUND error that suggests the closest of {@code names}. */
  public static WeirException unknownColumn(String wrong, List<String> names) {
    int shown = Math.min(NAMES_SHOWN, names.size());
    String list = String.join(", ", names.subList(0, shown)) + (shown < names.size() ? " …" : "");
    return new WeirException(
        ErrorCode.COLUMN_NOT_FOUND,
        "the table has no column " + wrong,
        of(wrong, names)
            .map(nearest -> "Did you mean " + nearest + "?")
            .orElse("Available columns: " + list));
  }
}
