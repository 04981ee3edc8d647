package dev.weir.contracts.model;

import dev.weir.contracts.caller.Caller;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** One version of a model, as SQL reads it. Names ignore case. Immutable. */
public interface SqlModel {
  /**
   * A model as a relation.
   *
   * @param sql a query with one row for each base row that passes the request's table filters
   * @param measures an aggregate expression over these rows for each requested measure
   */
  record Relation(String sql, Map<String, String> measures) {}

  /**
   * Returns the {@code TableFilter.table} of a filter on a model's calculated column. The model's
   * relation applies such a filter, and no table does.
   */
  static String filterTarget(String name) {
    return "MODEL('" + name + "')";
  }

  /** Returns the caller who reads the model's tables: its authors limit unattended work. */
  Caller reader();

  boolean hasJoin(String name);

  /** Returns whether a field repeats each value for every base row that joins it. */
  boolean repeats(String field);

  /**
   * Returns whether an expression over unqualified fields adds such a value to one that is not
   * repeated.
   */
  boolean addsRepeated(String expression);

  /** Lists the measures that are not hidden. */
  List<String> listMeasures();

  /**
   * Lists the fields.
   *
   * @param columns returns the column names of the table with this quoted name
   */
  List<String> listFields(Function<String, List<String>> columns, boolean withHidden);

  /**
   * Writes the relation, which reads only the joins that it needs.
   *
   * @param names the fields that it must have beside the base columns; other names are ignored
   * @param alias the name by which the measures refer to the relation
   * @throws dev.weir.contracts.error.WeirException BAD_REQUEST for an unknown measure
   */
  Relation compile(Collection<String> names, Collection<String> measures, String alias);
}
