package dev.weir.engine.analyzer.command;

import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.command.Descriptor.Retry;
import dev.weir.engine.analyzer.parse.MacroSignature;
import dev.weir.types.LogicalType;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The statements about macros and enum types. Their names are {@linkplain MacroNames#stored stored
 * names}.
 */
public sealed interface MacroCommand extends TableCommand.Family {
  /** A parsed {@code CREATE MACRO} or {@code CREATE FUNCTION} statement. */
  record CreateMacro(
      TableIdentifier name,
      boolean ifNotExists,
      boolean orReplace,
      MacroSignature signature,
      SqlSlice body)
      implements MacroCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.ddl(
          "CREATE MACRO",
          Descriptor.InTransaction.ALLOWED,
          audit(name, ""),
          Target.NONE,
          Retry.ofCreate(ifNotExists || orReplace));
    }
  }

  /** A parsed {@code CREATE TYPE … AS ENUM} statement. */
  record CreateType(TableIdentifier name, boolean ifNotExists, boolean orReplace, LogicalType type)
      implements MacroCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.ddl(
          "CREATE TYPE",
          Descriptor.InTransaction.ALLOWED,
          audit(name, ""),
          Target.NONE,
          Retry.ofCreate(ifNotExists || orReplace));
    }
  }

  /** A parsed {@code DROP MACRO}, {@code DROP FUNCTION} or {@code DROP TYPE} statement. */
  record DropMacro(DropRelation drop) implements MacroCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.ddl(
          MacroNames.isType(drop.names().getFirst().name()) ? "DROP TYPE" : "DROP MACRO",
          Descriptor.InTransaction.ALLOWED,
          audit(drop.names().getFirst(), drop.dependents() == Dependents.CASCADE ? " CASCADE" : ""),
          Target.NONE,
          drop.descriptor().retry());
    }
  }

  /**
   * A parsed {@code SHOW MACROS} statement.
   *
   * @param namespace null for all namespaces
   * @param like LIKE pattern for the names; null for all macros
   */
  record ShowMacros(@Nullable Namespace namespace, @Nullable String like) implements MacroCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing("SHOW MACROS", Target.NONE, "namespace, name");
    }
  }

  /** A parsed {@code SHOW CREATE MACRO} statement. */
  record ShowCreateMacro(TableIdentifier name) implements MacroCommand {
    @Override
    public Descriptor descriptor() {
      return Descriptor.listing("SHOW CREATE MACRO", Target.NONE, "name, statement");
    }
  }

  private static Audit audit(TableIdentifier name, String options) {
    String kind = MacroNames.isType(name.name()) ? "Type" : "Macro";
    return context -> MacroNames.shown(new Audit.OfRelation(kind, name, options).object(context));
  }
}
