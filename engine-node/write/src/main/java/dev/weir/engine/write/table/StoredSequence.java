package dev.weir.engine.write.table;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.sql.SequenceOptions;
import java.util.stream.Stream;

/**
 * A sequence, or the counter of an identity column. Immutable.
 *
 * @param name qualified, for messages
 * @param owner the view that stores the sequence, or the column's table
 */
public record StoredSequence(
    String name, Relation owner, SequenceOptions options, MetaCounters.Key key) {
  /** Throws PERMISSION_DENIED unless the caller has one of the privileges. */
  public void requireAny(Caller caller, Privilege... privileges) {
    if (Stream.of(privileges).noneMatch(owner.getPolicy().getPrivilegesList()::contains)) {
      TableAccess.requirePrivilege(owner, privileges[0], caller);
    }
  }

  /** Returns the privilege of {@code setval}. UPDATE on a table covers only its rows. */
  Privilege privilegeToSet() {
    return owner.getKind() == RelationKind.TABLE ? Privilege.ALTER : Privilege.UPDATE;
  }

  /** Throws VALUE_ERROR if a value is outside the bounds. */
  public void requireContains(long value) {
    if (!options.contains(value)) {
      throw error(
          FunctionException.OUT_OF_RANGE,
          "cannot have the value " + value,
          "Use a value from " + options.min() + " to " + options.max() + ".");
    }
  }

  WeirException error(String sqlState, String problem, String hint) {
    String message = "the sequence " + name + " " + problem;
    FunctionException failure = new FunctionException(sqlState, message);
    return new WeirException(failure.code(), failure.withSqlState(message), hint);
  }
}
