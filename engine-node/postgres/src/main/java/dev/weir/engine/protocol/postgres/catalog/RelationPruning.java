package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.protocol.postgres.catalog.QueryScopes.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the few tables and views on which the result of a catalog query depends, so that the others
 * need not be loaded.
 *
 * <p>A reference to a system relation is <em>bound</em> if a condition that all its rows must meet
 * equates a column that identifies a table with a constant, or with such a column of a bound
 * reference. If all references are bound, the rows of other tables cannot reach the result. Used
 * once, by one thread.
 */
final class RelationPruning {
  private static final int FROM_ITEMS_MAX = 200;

  /** The system relations whose rows do not depend on the tables and views. */
  private static final Set<String> INDEPENDENT =
      SystemRelations.words(
          """
          character_sets pg_am pg_collation pg_database pg_enum pg_language pg_namespace pg_proc pg_roles
          pg_settings pg_tablespace pg_timezone_names pg_type pg_user schemata""");

  private static final Set<String> OID_COLUMNS =
      SystemRelations.words(
          "adrelid attrelid conindid conrelid indexrelid indrelid objid objoid refobjid seqrelid");

  /** The functions whose result belongs to the same table as their first argument. */
  private static final Set<String> SAME_TABLE =
      Set.of(
          Expr.WIDEN,
          "pg_op_text",
          SystemFunctions.nameOf("regclass"),
          SystemFunctions.nameOf("regclassout"),
          SystemFunctions.nameOf("pg_get_serial_sequence"));

  /** These columns have values only for a foreign key, with which all relations are loaded. */
  private static final Set<String> FOREIGN_COLUMNS = Set.of("confrelid", "unique_constraint_name");

  private static final Set<String> OWN_OID = Set.of("pg_class", "pg_constraint");

  /** The pattern in which psql puts a name. */
  private static final Pattern ANCHORED = Pattern.compile("\\^\\(([\\p{L}\\p{N}_ ]+)\\)\\$");

  /** How a column identifies the table that its row belongs to. */
  private enum Identifier {
    OID,
    TABLE_NAME,
    CONSTRAINT_NAME,
    /** The name of a table or of its index, so equal values may belong to different tables. */
    RELATION_NAME,
    NONE
  }

  /** States that {@code target} is bound if {@code source} is. */
  private record Equality(FromItem target, FromItem source) {}

  private final QueryScopes scopes;
  private final Map<String, Set<String>> provided;
  private final Set<Node> bound = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Equality> equalities = new ArrayList<>();
  private final List<RelationKey> keys = new ArrayList<>();

  private RelationPruning(ParsedStatement query, Map<String, Set<String>> provided) {
    this.scopes = new QueryScopes(query);
    this.provided = provided;
  }

  /**
   * Returns the keys of all relations that a query needs; empty if it may need any.
   *
   * @param provided see {@link CatalogDatabase#providedColumns}
   */
  static Optional<List<RelationKey>> findKeys(
      ParsedStatement query, Map<String, Set<String>> provided) {
    List<FromItem> items = query.root().findAll(FromItem.class);
    return items.size() <= FROM_ITEMS_MAX
            && items.stream().allMatch(RelationPruning::isPlain)
            && query.root().findAll(Query.class).stream().noneMatch(Node::isSampled)
        ? new RelationPruning(query, provided).analyze(query)
        : Optional.empty();
  }

  private static boolean isPlain(FromItem item) {
    return !item.isSampled()
        && (!(item instanceof FromItem.Join join)
            || (join.pairing() != FromItem.Pairing.OTHER
                && (join.type() == FromItem.JoinType.INNER
                    || join.type() == FromItem.JoinType.LEFT)));
  }

  private Optional<List<RelationKey>> analyze(ParsedStatement query) {
    for (Node table : query.tables().keySet()) {
      String relation = query.tables().get(table).path().getLast();
      if (INDEPENDENT.contains(relation) || !provided.containsKey(relation)) {
        bound.add(table);
      }
    }
    for (Node node : query.root().findAll(Node.class)) {
      if (node instanceof Query.Select select && select.where() != null) {
        addCondition(select.where(), select.from(), select.from());
      } else if (node instanceof FromItem.Join join && join.condition() != null) {
        boolean outer = join.type() == FromItem.JoinType.LEFT;
        addCondition(join.condition(), join, outer ? join.right() : join);
      } else if (node instanceof Expr.Call call) {
        // A cast to regclass looks a relation up wherever it occurs.
        RelationKey.ofLookup(call).ifPresent(keys::add);
      }
    }
    for (int before = -1; before < bound.size(); ) {
      before = bound.size();
      for (Equality equality : equalities) {
        if (bound.contains(equality.source())) {
          bound.add(equality.target());
        }
      }
    }
    return bound.containsAll(query.tables().keySet())
        ? Optional.of(keys.stream().distinct().toList())
        : Optional.empty();
  }

  /** Adds a condition that every row of the items in {@code filtered} must meet. */
  private void addCondition(Expr condition, FromItem scope, FromItem filtered) {
    condition.walk(
        node -> {
          if (node instanceof Expr.Operation operation) {
            List<Expr> operands = operation.operands();
            if (operation.operator() == Operator.EQUAL) {
              findTarget(operands.getFirst(), scope, filtered)
                  .ifPresent(target -> addEquality(target, operands.getLast(), scope));
              findTarget(operands.getLast(), scope, filtered)
                  .ifPresent(target -> addEquality(target, operands.getFirst(), scope));
            } else if (operation.operator() == Operator.IN) {
              findTarget(operands.getFirst(), scope, filtered)
                  .ifPresent(target -> addConstants(target, operands.subList(1, operands.size())));
            }
            return operation.operator() == Operator.AND;
          }
          if (node instanceof Expr.Call call && call.arguments().size() > 1) {
            findTarget(call.arguments().getFirst(), scope, filtered)
                .filter(target -> identifier(target) != Identifier.OID)
                .ifPresent(
                    target -> findPattern(call).ifPresent(key -> bind(target, List.of(key))));
          }
          return false;
        });
  }

  private Optional<Column> findTarget(Expr expression, FromItem scope, FromItem filtered) {
    return scopes
        .resolve(expression, scope)
        .filter(column -> identifier(column) != Identifier.NONE)
        // The row of a foreign key or dependency belongs to another table than its target.
        .filter(
            column ->
                !(column.relation().startsWith("constraint_") && column.name().equals("table_name"))
                    && !column.name().equals("conindid")
                    && !column.name().equals("refobjid"))
        .filter(column -> filtered.leaves().contains(column.table()));
  }

  private void addEquality(Column target, Expr other, FromItem scope) {
    addConstants(target, List.of(other));
    Column source =
        (other.unwidened() instanceof Expr.Subquery subquery
                    && subquery.query() instanceof Query.Select select
                    && select.items().size() == 1
                ? scopes.resolve(select.items().getFirst(), select.from())
                : scopes.resolve(target.name().equals("seqrelid") ? ownerOf(other) : other, scope))
            .orElse(null);
    if (source == null) {
      return;
    }
    if (!provided.getOrDefault(source.relation(), Set.of()).contains(source.name())) {
      // The source, such as reltoastrelid, never identifies a relation.
      bind(target, List.of());
    } else if (FOREIGN_COLUMNS.contains(source.name())) {
      equalities.add(new Equality(target.table(), source.table()));
    } else if (identifier(source) == identifier(target)
        && identifier(source) != Identifier.RELATION_NAME) {
      equalities.add(new Equality(target.table(), source.table()));
    }
  }

  /** SQLAlchemy joins a column's sequence through the names of the table and the sequence. */
  private static Expr ownerOf(Expr sequence) {
    return switch (sequence) {
      case Expr.Cast cast -> ownerOf(cast.operand());
      case Expr.Call call when SAME_TABLE.contains(call.name()) && !call.arguments().isEmpty() ->
          ownerOf(call.arguments().getFirst());
      default -> sequence;
    };
  }

  private void addConstants(Column target, List<Expr> values) {
    RelationKey.Kind kind =
        identifier(target) == Identifier.OID ? RelationKey.Kind.OID : RelationKey.Kind.NAME;
    List<RelationKey> found =
        values.stream().flatMap(value -> RelationKey.of(kind, value).stream()).toList();
    if (found.size() == values.size()) {
      bind(target, found);
    }
  }

  private void bind(Column target, List<RelationKey> values) {
    if (bound.add(target.table())) {
      keys.addAll(values);
    }
  }

  private static Optional<RelationKey> findPattern(Expr.Call call) {
    List<Expr> arguments = call.arguments();
    String option = arguments.size() == 3 ? textOf(arguments.getLast()) : null;
    // The dialect adds the escape character only to a pattern that may contain it.
    boolean plain = call.name().equals("~~") && arguments.get(1) instanceof Expr.Literal;
    if (plain || (call.name().equals("like_escape") && "\\".equals(option))) {
      return RelationKey.of(RelationKey.Kind.PATTERN, arguments.get(1));
    }
    Matcher name = ANCHORED.matcher(Objects.requireNonNullElse(textOf(arguments.get(1)), ""));
    return call.name().equals("regexp_like") && "".equals(option) && name.matches()
        ? Optional.of(new RelationKey(RelationKey.Kind.NAME, name.group(1), -1))
        : Optional.empty();
  }

  private static @Nullable String textOf(Expr expression) {
    return expression instanceof Expr.Literal literal ? literal.text() : null;
  }

  private Identifier identifier(Column column) {
    // A relation without rows may use the same column names in another sense.
    if (!provided.containsKey(column.relation())) {
      return Identifier.NONE;
    }
    return switch (column.name()) {
      case "oid" -> OWN_OID.contains(column.relation()) ? Identifier.OID : Identifier.NONE;
      case "table_name", "tablename", "viewname" -> Identifier.TABLE_NAME;
      case "constraint_name" -> Identifier.CONSTRAINT_NAME;
      case "relname" -> Identifier.RELATION_NAME;
      default -> OID_COLUMNS.contains(column.name()) ? Identifier.OID : Identifier.NONE;
    };
  }
}
