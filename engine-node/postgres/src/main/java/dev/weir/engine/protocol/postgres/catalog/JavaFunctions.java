package dev.weir.engine.protocol.postgres.catalog;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.RelationShape;
import dev.weir.engine.protocol.postgres.catalog.CatalogContents.Entry;
import dev.weir.engine.protocol.postgres.session.PgSession;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The system functions that depend on the session, look up objects, or parse names. {@code
 * functions.sql} declares their signatures and passes all arguments as strings. Stateless.
 */
final class JavaFunctions {
  private static final ObjectMapper JSON = new ObjectMapper();

  private JavaFunctions() {}

  /**
   * Evaluates a function.
   *
   * @return the result as a string, which is JSON for a list or a map
   */
  static @Nullable String call(SessionView view, String name, List<@Nullable String> arguments) {
    if (name.equals("format") && arguments.getFirst() != null) {
      return PostgresText.format(
          arguments.getFirst(), arguments.subList(1, arguments.size()), view.keywords());
    }
    if (arguments.stream().anyMatch(Objects::isNull)) {
      return null;
    }
    Object result = evaluate(view, name, arguments);
    Object value = result instanceof Optional<?> optional ? optional.orElse(null) : result;
    if (value instanceof List<?> || value instanceof Map<?, ?>) {
      return JSON.valueToTree(value).toString();
    }
    return value == null ? null : value.toString();
  }

  private static @Nullable Object evaluate(SessionView view, String name, List<String> arguments) {
    PgSession session = view.session();
    String first = arguments.isEmpty() ? "" : arguments.getFirst();
    return switch (name) {
      case "version" -> "PostgreSQL " + PgSession.SERVER_VERSION + " (Weir)";
      case "user" -> view.user();
      case "is_admin" -> session.caller().admin();
      case "database" -> session.database();
      case "namespace" -> view.namespace();
      case "process" -> session.processId();
      case "settings" -> session.settings();
      case "grants" -> view.grants();
      case "enum_types" -> view.enumTypes();
      case "is_type_visible" -> view.isTypeVisible(Long.parseLong(first));
      case "setting" -> setting(view, first, Boolean.parseBoolean(arguments.get(1)));
      case "set" -> session.set(first, arguments.get(1), Boolean.parseBoolean(arguments.get(2)));
      case "cancel" ->
          session.cancel(Integer.parseInt(first), Boolean.parseBoolean(arguments.get(1)));
      case "default" -> view.printDefault(first);
      case "default_sequences" -> view.listSequences(first);
      case "serial_sequence" ->
          view.findSequenceName(
              view.findRelation(first).orElseThrow(() -> notFound("regclass", first)),
              arguments.get(1));
      case "quote_ident" -> view.quote(first);
      case "parse_ident" -> PostgresText.parseIdentifiers(first);
      case "format_type" ->
          view.findEnumType(Long.parseLong(first))
              .map(view::printType)
              .orElseGet(
                  () ->
                      CatalogTypes.format(
                          Long.parseLong(first), Integer.parseInt(arguments.get(1))));
      case "find" -> findOid(view, first, arguments.get(1));
      case "require" -> requireOid(view, first, arguments.get(1));
      case "print" -> print(view, first, arguments.get(1));
      case "function_oid" -> TypeFunctions.oidOf(first);
      case "function_name" -> TypeFunctions.print(first, Boolean.parseBoolean(arguments.get(1)));
      case "function_arguments" -> TypeFunctions.find(first).map(it -> it.printArguments(", "));
      case "function_result" ->
          TypeFunctions.find(first).map(it -> CatalogTypes.format(it.result(), -1));
      case "privilege" -> hasPrivilege(view, arguments);
      case "schema_comment" -> view.findSchema(first).map(CatalogContents.Schema::comment);
      default -> view.findRelation(first).map(found -> describe(view, name, found, arguments));
    };
  }

  private static @Nullable Object describe(
      SessionView view, String property, Entry relation, List<String> arguments) {
    boolean index = relation.kind() == 'i';
    return switch (property) {
      case "is_visible" -> view.isVisible(relation);
      case "comment" -> comment(relation.shape(), Integer.parseInt(arguments.get(1)));
      case "query" -> relation.kind() == 'v' ? relation.shape().query() : null;
      case "key" ->
          index || relation.kind() == CatalogContents.CONSTRAINT
              ? view.keyDefinition(relation)
              : null;
      case "index" ->
          index
              ? view.indexDefinition(
                  relation,
                  Integer.parseInt(arguments.get(1)),
                  Boolean.parseBoolean(arguments.get(2)))
              : null;
      default -> throw new IllegalArgumentException(property);
    };
  }

  private static @Nullable String comment(RelationShape shape, int column) {
    if (column < 0 || column > shape.columns().size()) {
      return null;
    }
    return column == 0 ? shape.comment() : shape.columns().get(column - 1).comment();
  }

  private static Optional<String> setting(SessionView view, String name, boolean missingOk) {
    Optional<String> value = view.session().findSetting(name);
    if (value.isEmpty() && !missingOk) {
      throw new PgException(
          SqlState.UNDEFINED_OBJECT,
          "unrecognized configuration parameter \"" + name + "\"",
          "Query pg_settings to list the parameters.");
    }
    return value;
  }

  /** Finds an object of one of the {@link Casts#OBJECT_TYPES} by its name. */
  private static Optional<Long> findOid(SessionView view, String type, String name) {
    return switch (type) {
      case "regclass" -> view.findRelation(name).map(Entry::oid);
      case "regtype" ->
          CatalogTypes.findOid(name)
              .map(Integer::longValue)
              .or(() -> view.findEnumType(name).map(CatalogSource.EnumType::oid));
      case "regrole" -> view.findRole(PostgresText.parseIdentifiers(name).getLast());
      default ->
          view.findSchema(String.join(".", PostgresText.parseIdentifiers(name)))
              .map(CatalogContents.Schema::oid);
    };
  }

  private static long requireOid(SessionView view, String type, String reference) {
    return SessionView.isOid(reference)
        ? Long.parseLong(reference)
        : findOid(view, type, reference).orElseThrow(() -> notFound(type, reference));
  }

  private static String print(SessionView view, String type, String oid) {
    Optional<String> name =
        switch (type) {
          case "regclass" -> view.findRelation(oid).map(view::print);
          case "regtype" ->
              CatalogTypes.findName(Long.parseLong(oid))
                  .or(() -> view.findEnumType(Long.parseLong(oid)).map(view::printType));
          case "regrole" -> view.findRoleName(oid).map(view::quote);
          default -> view.findSchema(oid).map(schema -> view.quote(schema.name()));
        };
    return name.orElse(oid.equals("0") ? "-" : oid);
  }

  /** The arguments are the kind of object, the role, the object and the privileges. */
  private static Optional<Boolean> hasPrivilege(SessionView view, List<String> arguments) {
    String role = arguments.get(1);
    if (!role.equals(view.user()) && !role.equals(String.valueOf(SessionView.CALLER_OID))) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the privileges of another role cannot be tested",
          "Omit the role, or run SHOW GRANTS.");
    }
    String type = arguments.getFirst();
    String object = arguments.get(2);
    String privileges = arguments.get(3);
    Optional<Boolean> held =
        switch (type) {
          case "regclass" -> view.findRelation(object).map(it -> view.hasPrivilege(it, privileges));
          case "regnamespace" ->
              view.findSchema(object).map(it -> view.hasPrivilege(it, privileges));
          default -> Optional.of(view.hasDatabasePrivilege(privileges));
        };
    if (held.isEmpty() && !SessionView.isOid(object)) {
      throw notFound(type, object);
    }
    return held;
  }

  private static PgException notFound(String type, String name) {
    String missing = " \"" + name + "\" does not exist";
    return switch (type) {
      case "regclass" ->
          new PgException(
              SqlState.UNDEFINED_TABLE, "relation" + missing, "Run SHOW TABLES to list tables.");
      case "regnamespace" ->
          new PgException(
              SqlState.INVALID_SCHEMA_NAME, "schema" + missing, "Query pg_namespace for names.");
      case "regrole" ->
          new PgException(SqlState.UNDEFINED_OBJECT, "role" + missing, "Query pg_roles for names.");
      default ->
          new PgException(SqlState.UNDEFINED_OBJECT, "type" + missing, "Query pg_type for names.");
    };
  }
}
