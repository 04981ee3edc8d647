package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.parse.EnumTypes;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.Similarity;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.FromItem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Authorizes the call of a macro. Stateless. */
final class MacroAccess {
  private MacroAccess() {}

  /**
   * Throws FUNCTION_NOT_ALLOWED if a scalar macro is called in FROM, or a table macro elsewhere.
   * DuckDB would look for a function of its own with that name.
   */
  static void requireKinds(ParsedStatement statement, String namespace, Resolution resolution) {
    requireKinds(statement, call -> resolution.find(call, namespace, resolution.defaultPin()));
    for (ResolvedView view : resolution.views()) {
      requireKinds(
          view.definition().statement(),
          call -> resolution.relations().get(resolution.key(call, view)));
    }
  }

  private static void requireKinds(
      ParsedStatement statement, Function<TableReference, ResolvedRelation> relations) {
    statement
        .tables()
        .forEach(
            (node, call) -> {
              boolean inFrom = node.parent() instanceof FromItem.TableFunction;
              if (call.isMacro()
                  && !(relations.apply(call) instanceof ResolvedView view
                      && view.definition().macro().table() == inFrom)) {
                throw new WeirException(
                    ErrorCode.FUNCTION_NOT_ALLOWED,
                    MacroNames.shown(call.path().getLast())
                        + " is not a "
                        + (inFrom ? "table" : "scalar")
                        + " macro",
                    "Call a macro that is defined AS TABLE in FROM, and any other in an expression.");
              }
            });
  }

  /**
   * @param position the call; null if it is in a view or macro
   * @throws WeirException FUNCTION_NOT_ALLOWED if the macro is missing or invisible, or
   *     PERMISSION_DENIED
   */
  static void require(Relation macro, RelationName written, @Nullable SourcePosition position) {
    Policy policy = macro.getPolicy();
    if (MacroNames.isType(written.name())
        && (macro.getKind() != RelationKind.VIEW
            || !policy.getPrivilegesList().contains(Privilege.SELECT))) {
      throw EnumTypes.notFound(written.name(), position);
    }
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
