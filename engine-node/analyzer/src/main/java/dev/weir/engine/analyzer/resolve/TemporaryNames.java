package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.parse.TableReference;
import org.jspecify.annotations.Nullable;

/** The rule by which a session's temporary tables shadow unqualified names. Stateless. */
public final class TemporaryNames {
  private TemporaryNames() {}

  /** Returns the temporary table that a reference would mean if it existed; null if none could. */
  static @Nullable RelationName candidate(TableReference reference, Caller caller) {
    return reference.path().size() == 1 && !reference.isMacro() && Scopes.has(caller)
        ? new RelationName(Scopes.TEMPORARY, reference.path().getFirst())
        : null;
  }

  /**
   * Returns whether the lookup of a temporary table found it.
   *
   * @throws WeirException TABLE_NOT_FOUND if it has expired, because the name must not silently
   *     change its meaning to a permanent table
   */
  public static boolean exists(Relation temporary) {
    if (temporary.getExpired()) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          "the temporary table "
              + temporary.getName().getName()
              + " was dropped after the session's idle timeout",
          "Create it again, or run DISCARD TEMP to release its name.");
    }
    return temporary.getScoped() && temporary.getKind() != RelationKind.RELATION_KIND_UNSPECIFIED;
  }
}
