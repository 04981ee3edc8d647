package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.ViewAuthors;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.MacroCommand;
import dev.weir.engine.analyzer.parse.EnumTypes;
import dev.weir.engine.analyzer.parse.LikePattern;
import dev.weir.engine.analyzer.parse.MacroSignature;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ViewDefinition;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.transaction.TemporaryNames;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.View;
import org.apache.iceberg.view.ViewBuilder;

/** Runs the statements about macros, which are stored as hidden Iceberg views. Thread-safe. */
record MacroStatements(
    CatalogProvider catalogs, TableAccess access, SessionOpener sessions, DropStatements drops) {
  /** An Iceberg view needs a schema, but the columns of a macro depend on its arguments. */
  private static final Schema PLACEHOLDER =
      new Schema(Types.NestedField.optional(1, "macro", Types.StringType.get()));

  CommandOutput run(MacroCommand command, QueryContext context, Progress progress) {
    return switch (command) {
      case MacroCommand.CreateMacro create ->
          create(
              new Definition(
                  create.name(),
                  create.ifNotExists(),
                  create.orReplace(),
                  create.signature(),
                  (create.signature().table() ? "" : "SELECT ") + create.body().text()),
              context);
      case MacroCommand.CreateType create ->
          create(
              new Definition(
                  create.name(),
                  create.ifNotExists(),
                  create.orReplace(),
                  EnumTypes.SIGNATURE,
                  EnumTypes.body(create.type())),
              context);
      case MacroCommand.DropMacro drop -> drops.relation(drop.drop(), context, progress);
      case MacroCommand.ShowMacros show -> list(show, context);
      case MacroCommand.ShowCreateMacro show -> showCreate(show, context);
    };
  }

  private record Definition(
      TableIdentifier name,
      boolean ifNotExists,
      boolean orReplace,
      MacroSignature signature,
      String body) {}

  private CommandOutput create(Definition create, QueryContext context) {
    TableIdentifier name = TableAccess.qualified(create.name(), context);
    String macro = MacroNames.describe("view", name.toString());
    TemporaryNames.requirePermanent(name.namespace());
    access.requireCreate(name.namespace(), context);
    Optional<Relation> existing = access.find(name, context);
    if (existing.isPresent() && create.ifNotExists()) {
      return CommandOutput.status(macro + " already exists");
    }
    if (existing.isPresent() && !create.orReplace()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS, macro + " already exists", "Use CREATE OR REPLACE.");
    }
    existing.ifPresent(
        found -> TableAccess.requirePrivilege(found, Privilege.DROP, context.caller()));
    String body = create.body();
    try {
      validate(name, create.signature(), body, context);
    } catch (WeirException e) {
      // The position refers to the composed body.
      throw new WeirException(e.code(), "in " + macro + ": " + e.getMessage(), e.hint(), e);
    }
    ViewBuilder builder =
        catalogs
            .views(context.caller())
            .buildView(existing.map(TableAccess::identifier).orElse(name))
            .withSchema(PLACEHOLDER)
            .withProperties(ViewAuthors.definedBy(context.caller()))
            .withProperties(create.signature().properties())
            .withProperty(ViewDefinition.TRANSLATED, Boolean.toString(context.translated()))
            .withDefaultNamespace(Namespace.of(context.defaultNamespace().split("\\.", -1)))
            .withQuery(ViewStatements.DIALECT, body);
    IcebergCatalogCalls.run(
        "create the " + macro,
        () -> (existing.isPresent() ? builder.replace() : builder.create()).name());
    return CommandOutput.status(macro + (existing.isPresent() ? " replaced" : " created"));
  }

  /** Resolves the body, and lets DuckDB bind it. */
  private void validate(
      TableIdentifier name, MacroSignature signature, String body, QueryContext context) {
    ParsedStatement parsed = sessions.parse(body);
    signature.requireFits(parsed);
    if (parsed.references().stream()
        .map(each -> RelationName.of(each.path(), context.defaultNamespace()).toString())
        .anyMatch(name.toString()::equalsIgnoreCase)) {
      throw recursive();
    }
    try (SqlSession session = sessions.openEmpty(context, body)) {
      if (session.reads(name)) {
        throw recursive();
      }
      var unused = ViewStatements.requirePermanent(session.sources());
      try (Statement statement = session.connection().createStatement()) {
        statement.execute(
            "CREATE OR REPLACE TEMP MACRO weir_probe" + signature.definition(session.sql()));
        statement.execute("DROP MACRO " + (signature.table() ? "TABLE " : "") + "weir_probe");
      } catch (SQLException e) {
        throw session.failure(e);
      }
    }
  }

  private static WeirException recursive() {
    return new WeirException(
        ErrorCode.CYCLIC_VIEW,
        "a macro cannot call itself, directly or through other macros and views",
        "Use WITH RECURSIVE in the body.");
  }

  private CommandOutput list(MacroCommand.ShowMacros show, QueryContext context) {
    Predicate<String> like = show.like() == null ? name -> true : LikePattern.ofName(show.like());
    CommandOutput output = new CommandOutput();
    access.listWithMacros(context.caller(), null).getRelationsList().stream()
        .map(relation -> RelationName.of(relation.getName()))
        .filter(name -> MacroNames.isMacro(name.name()))
        .filter(name -> like.test(MacroNames.shown(name.name())))
        .filter(
            name ->
                show.namespace() == null
                    || name.namespace().equalsIgnoreCase(show.namespace().toString()))
        .sorted(Comparator.comparing(RelationName::toString))
        .forEach(name -> output.add(name.namespace(), MacroNames.shown(name.name())));
    return output;
  }

  private CommandOutput showCreate(MacroCommand.ShowCreateMacro show, QueryContext context) {
    TableIdentifier name =
        TableAccess.identifier(
            access.require(show.name(), RelationKind.VIEW, Privilege.SELECT, context));
    View view =
        IcebergCatalogCalls.call(
            "load the macro", () -> catalogs.views(context.caller()).loadView(name));
    String body = view.sqlFor(ViewStatements.DIALECT).sql();
    MacroSignature signature = MacroSignature.load(view.properties(), sessions.parse(body));
    return new CommandOutput()
        .add(
            MacroNames.shown(name.toString()),
            "CREATE MACRO "
                + SqlText.table(name.namespace().levels(), MacroNames.shown(name.name()))
                + signature.parameters()
                + (signature.table() ? " AS TABLE " + body : body.replaceFirst("^SELECT", " AS")));
  }
}
