package dev.weir.engine.gateway.cache;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.syntax.Attributes;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The canonical form of a statement, used in result cache keys. It ignores source positions,
 * identifier case and table aliases. Statements with the same form have the same result, including
 * column names; wherever that is uncertain, the form retains the original spelling. Each instance
 * handles one statement.
 *
 * <p>{@link NormalFormDigests} lists the parts of a resolution that the form depends on.
 */
final class NormalForm {
  private static final int UNUSED = -1;

  private final ParsedStatement statement;
  private final String namespace;
  private final Resolution resolution;

  /** Table aliases that do not affect the result, numbered in order of first use. */
  private final Map<String, Integer> aliases = new HashMap<>();

  /** Aliases that the statement assigns to expressions. */
  private final Set<String> expressionAliases = new HashSet<>();

  /**
   * SELECT list items that are plain column references. DuckDB names their result columns as the
   * table spells them, so their case in the statement does not matter.
   */
  private final Set<Node> bareColumns = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The nodes of the expressions whose text becomes a result column name. */
  private final Set<Node> inColumnNames = Collections.newSetFromMap(new IdentityHashMap<>());

  private final StringBuilder form = new StringBuilder();
  private int numbers;

  private NormalForm(ParsedStatement statement, String namespace, Resolution resolution) {
    this.statement = statement;
    this.namespace = namespace;
    this.resolution = resolution;
  }

  /**
   * Returns the canonical form of a statement.
   *
   * @param namespace the namespace of unqualified table names
   */
  static String of(ParsedStatement statement, String namespace, Resolution resolution) {
    NormalForm normal = new NormalForm(statement, namespace, resolution);
    normal.findAliases();
    statement.root().walk(normal::collectNames);
    statement.root().walk(normal::write);
    return normal.form.toString();
  }

  private void findAliases() {
    // The statement reads a view or another relation that is not an Iceberg table. Its columns are
    // unknown here, so an alias might also be a column name. Leave all aliases unchanged.
    if (resolution.tables().size() < resolution.relations().size()) {
      return;
    }
    Map<String, Integer> uses = new HashMap<>();
    for (TableReference reference : statement.tables().values()) {
      uses.merge(labelOf(reference), 1, Integer::sum);
    }
    uses.forEach(
        (label, times) -> {
          boolean column =
              resolution.tables().stream()
                  .anyMatch(table -> table.schema().caseInsensitiveFindField(label) != null);
          if (times == 1 && !column) {
            aliases.put(label, UNUSED);
          }
        });
  }

  private static String labelOf(TableReference reference) {
    return fold(reference.alias().isEmpty() ? reference.path().getLast() : reference.alias());
  }

  private static String fold(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  /**
   * Collects the names that the statement uses. A table alias that equals any other name is removed
   * from the aliases to normalize.
   */
  private boolean collectNames(Node node) {
    if (node instanceof FromItem.Table && statement.tables().containsKey(node)) {
      return false;
    }
    if (node instanceof Query.Select select && !inColumnNames.contains(select)) {
      select.items().stream().filter(item -> item.alias().isEmpty()).forEach(this::addUnnamedItem);
    }
    List<String> names = new ArrayList<>(Attributes.of(node).strings());
    if (!inColumnNames.contains(node)) {
      names.remove(qualifierOf(node));
    }
    names.add(node.alias());
    names.forEach(name -> aliases.remove(fold(name)));
    expressionAliases.add(fold(node.alias()));
    return true;
  }

  private void addUnnamedItem(Expr item) {
    if (item instanceof Expr.Column) {
      bareColumns.add(item);
    } else if (!(item instanceof Expr.Star)) {
      inColumnNames.addAll(item.findAll(Node.class));
    }
  }

  /** Returns the name in a node that may be a table alias; empty if there is none. */
  private static String qualifierOf(Node node) {
    if (node instanceof Expr.Column column && column.path().size() > 1) {
      return column.path().getFirst();
    }
    return node instanceof Expr.Star star ? star.qualifier() : "";
  }

  /** Writes one node, and returns whether its children must follow. */
  private boolean write(Node node) {
    if (node instanceof FromItem.Table table && statement.tables().containsKey(table)) {
      writeTable(table, statement.tables().get(table));
      if (!table.isSampled()) {
        return false;
      }
    } else if (node instanceof Expr.Column column && !inColumnNames.contains(column)) {
      writeColumn(column);
      return false;
    }
    Attributes attributes = Attributes.of(node);
    writeText(attributes.shape());
    writeText(node.alias());
    attributes.strings().forEach(node instanceof Expr.Star ? this::writeName : this::writeText);
    return true;
  }

  private void writeTable(FromItem.Table table, TableReference reference) {
    form.append(table.isSampled() ? "{sample:" : "{table:");
    writeText(resolution.key(reference, namespace, resolution.defaultPin()).toString());
    writeName(labelOf(reference));
    table.columnAliases().forEach(this::writeText);
    form.append('}');
  }

  private void writeName(String name) {
    if (!writeAlias(name)) {
      writeText(name);
    }
  }

  private void writeColumn(Expr.Column node) {
    List<String> names = node.path();
    form.append("{column:");
    writeText(node.alias());
    int first = names.size() > 1 && writeAlias(names.getFirst()) ? 1 : 0;
    // Keep the case of nested fields and of names that are not table columns, because the result
    // may show them as written.
    boolean plain =
        names.size() - first == 1 && (!bareColumns.contains(node) || isStored(names.getLast()));
    for (String name : names.subList(first, names.size())) {
      writeText(plain ? fold(name) : name);
    }
    form.append('}');
  }

  private boolean isStored(String column) {
    return !expressionAliases.contains(fold(column))
        && resolution.tables().stream()
            .anyMatch(table -> table.schema().caseInsensitiveFindField(column) != null);
  }

  private boolean writeAlias(String name) {
    Integer number = aliases.get(fold(name));
    if (number == null) {
      return false;
    }
    if (number == UNUSED) {
      number = numbers++;
      aliases.put(fold(name), number);
    }
    form.append('#').append(number).append(';');
    return true;
  }

  /** Writes text with a length prefix, so that the encoding is unambiguous. */
  private void writeText(String text) {
    form.append(text.length()).append('=').append(text);
  }
}
