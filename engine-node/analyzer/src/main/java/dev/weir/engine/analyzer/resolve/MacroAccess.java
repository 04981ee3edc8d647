package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.Similarity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Authorizes the call of a macro. Stateless. */
final class MacroAccess {
  private MacroAccess() {}

  /**
   * @param position the call; null if it is in a view or macro
   * @throws WeirException FUNCTION_NOT_ALLOWED if the macro is missing or invisible, or
   *     PERMISSION_DENIED
   */
  static void require(Relation macro, RelationName written, @Nullable SourcePosition position) {
    Policy policy = macro.getPolicy();
    if (macro.getKind() != RelationKind.VIEW || policy.getPrivilegesCount() == 0) {
      String name = MacroNames.shown(written.name());
      List<String> known = new ArrayList<>(FunctionPolicy.standard().expressions());
      known.addAll(FunctionPolicy.standard().tables());
      String similar = Similarity.nearest(name, known);
      throw new WeirException(
          ErrorCode.FUNCTION_NOT_ALLOWED,
          "function " + name + " does not exist",
          similar == null
              ? "SHOW MACROS lists the macros that you can call."
              : "Did you mean " + similar + "?",
          position,
          null);
    }
    String name = MacroNames.shown(RelationName.of(macro.getName()).toString());
    if (!policy.getPrivilegesList().contains(Privilege.SELECT)) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "you may not call the macro " + name,
          "Ask an administrator to run GRANT EXECUTE ON MACRO " + name + " TO ROLE ….");
    }
    if (policy.getRowFiltersCount() + policy.getColumnMasksCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "your role has a row filter or mask on the macro " + name + ", which cannot be applied",
          "Ask an administrator to put the policy on the tables that the macro reads.");
    }
  }
}
