package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.StatementEffect;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** PREPARE, EXECUTE or DEALLOCATE, with names folded to lower case unless they are quoted. */
public sealed interface PreparedSyntax {
  Descriptor PREPARE = descriptorOf("PREPARE");
  Descriptor DEALLOCATE = descriptorOf("DEALLOCATE");

  /** PREPARE, with the types of the first parameters as they are written. */
  record Prepare(String name, List<String> types, String sql) implements PreparedSyntax {
    /** The kinds of statements that can be prepared. */
    public static final Set<String> KINDS = Set.of("SELECT", "INSERT", "UPDATE", "DELETE", "MERGE");
  }

  /** EXECUTE, with the text of each argument. */
  record Execute(String name, List<String> arguments) implements PreparedSyntax {}

  /** DEALLOCATE of one statement, or of all if the name is null. */
  record Deallocate(@Nullable String name) implements PreparedSyntax {}

  private static Descriptor descriptorOf(String kind) {
    return Descriptor.session(
        kind,
        ResultShape.STATUS,
        StatementEffect.SETTING,
        Descriptor.InTransaction.ALLOWED,
        Target.NONE);
  }
}
