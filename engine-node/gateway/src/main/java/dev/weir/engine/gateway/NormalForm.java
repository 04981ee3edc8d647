package dev.weir.engine.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.Resolution;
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
  /** Syntax tree fields that hold source positions and do not affect the result. */
  private static final List<String> POSITION_FIELDS =
      List.of("query_location", "query_location_length");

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
  private final Set<JsonNode> bareColumns = Collections.newSetFromMap(new IdentityHashMap<>());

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
    normal.collectNames(statement.root(), false);
    normal.write(statement.root(), false);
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
  private void collectNames(JsonNode node, boolean inColumnName) {
    if (node.isTextual()) {
      aliases.remove(fold(node.asText()));
    } else if (node.isArray()) {
      node.forEach(element -> collectNames(element, inColumnName));
    } else if (!statement.tables().containsKey(node)) {
      expressionAliases.add(fold(SyntaxTree.text(node, "alias")));
      for (Map.Entry<String, JsonNode> field : node.properties()) {
        boolean qualifier = !inColumnName && field.getKey().equals(qualifierOf(node));
        if (!qualifier) {
          visitField(field.getKey(), field.getValue(), inColumnName, this::collectNames);
        } else if (field.getValue().isArray()) {
          // In a qualified column name, the first part is the table alias.
          for (int i = field.getValue().size() == 1 ? 0 : 1; i < field.getValue().size(); i++) {
            collectNames(field.getValue().get(i), false);
          }
        }
      }
    }
  }

  /**
   * Returns the field in which a node may hold a table qualifier, or an empty string if it has
   * none.
   */
  private static String qualifierOf(JsonNode node) {
    return isColumn(node) ? "column_names" : isStar(node) ? "relation_name" : "";
  }

  /**
   * Visits the expressions in one field of a syntax tree node, telling the visitor whether each
   * expression's text becomes a result column name.
   */
  private void visitField(String field, JsonNode value, boolean inColumnName, Visitor visitor) {
    if (field.equals("select_list")) {
      for (JsonNode item : value) {
        boolean named = !SyntaxTree.text(item, "alias").isEmpty();
        if (isColumn(item) && !named) {
          bareColumns.add(item);
        }
        visitor.visit(item, inColumnName || !(named || isColumn(item) || isStar(item)));
      }
    } else {
      visitor.visit(value, inColumnName);
    }
  }

  private interface Visitor {
    void visit(JsonNode node, boolean inColumnName);
  }

  private static boolean isColumn(JsonNode node) {
    return SyntaxTree.text(node, "class").equals("COLUMN_REF");
  }

  private static boolean isStar(JsonNode node) {
    return SyntaxTree.text(node, "class").equals("STAR");
  }

  private void write(JsonNode node, boolean inColumnName) {
    TableReference reference = node.isObject() ? statement.tables().get(node) : null;
    if (reference != null) {
      writeTable(node, reference);
    } else if (isColumn(node) && !inColumnName) {
      writeColumn(node);
    } else if (node.isObject()) {
      form.append('{');
      for (Map.Entry<String, JsonNode> field : node.properties()) {
        if (!POSITION_FIELDS.contains(field.getKey())) {
          form.append(field.getKey()).append(':');
          boolean qualifier = isStar(node) && field.getKey().equals("relation_name");
          if (!qualifier || !writeAlias(field.getValue().asText())) {
            visitField(field.getKey(), field.getValue(), inColumnName, this::write);
          }
        }
      }
      form.append('}');
    } else if (node.isArray()) {
      form.append('[');
      node.forEach(element -> write(element, inColumnName));
      form.append(']');
    } else {
      writeText(node.isTextual() ? "'" : "", node.asText());
    }
  }

  private void writeTable(JsonNode node, TableReference reference) {
    form.append("{table:");
    writeText("", resolution.key(reference, namespace, resolution.defaultPin()).toString());
    String label = labelOf(reference);
    if (!writeAlias(label)) {
      writeText("'", label);
    }
    for (String field : List.of("sample", "column_name_alias", "type")) {
      JsonNode value = node.get(field);
      form.append(field).append(':');
      if (value != null) {
        write(value, false);
      }
    }
    form.append('}');
  }

  private void writeColumn(JsonNode node) {
    List<String> names = SyntaxTree.texts(node, "column_names");
    form.append("{column:");
    writeText("'", SyntaxTree.text(node, "alias"));
    int first = names.size() > 1 && writeAlias(names.getFirst()) ? 1 : 0;
    // Keep the case of nested fields and of names that are not table columns, because the result
    // may show them as written.
    boolean plain =
        names.size() - first == 1 && (!bareColumns.contains(node) || isStored(names.getLast()));
    for (String name : names.subList(first, names.size())) {
      writeText("'", plain ? fold(name) : name);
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
  private void writeText(String kind, String text) {
    form.append(kind).append(text.length()).append('=').append(text);
  }
}
