package dev.weir.engine.analyzer.rollup;

import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic scalar expression over the columns of base tables. Terms with equal SQL have
 * equal values. Immutable.
 *
 * @param name the column, function, operator, target type or parameter, or a literal's text
 * @param text the SQL before, between and after the arguments
 * @param type null unless it is known without binding
 * @param variable whether the value depends on the request or the clock, and so cannot be stored
 * @param grain if not null, the one argument that reads rows is a timestamp, and truncating it to
 *     this grain does not change the value
 */
record Term(
    Kind kind,
    String name,
    String sql,
    List<String> text,
    List<Term> arguments,
    @Nullable String type,
    boolean readsRows,
    boolean variable,
    TimeGrains.@Nullable Grain grain) {
  /** Each level of inlined projections can double the size of a term. */
  private static final int CHARACTERS_MAX = 50_000;

  enum Kind {
    COLUMN,
    STRING,
    LITERAL,
    PARAMETER,
    CALL,
    CAST,
    COMPARISON,
    LOGIC,
    OTHER
  }

  static Term column(String name, String sql, String type) {
    return new Term(Kind.COLUMN, name, sql, List.of(sql), List.of(), type, true, false, null);
  }

  static Term constant(Kind kind, String name, String sql) {
    return of(kind, name, List.of(sql), List.of());
  }

  static Term string(String value) {
    return constant(Kind.STRING, value, SqlText.string(value));
  }

  static Term call(String name, List<Term> arguments) {
    return joined(Kind.CALL, name, SqlText.name(name) + "(", ", ", ")", arguments);
  }

  static Term cast(Term operand, String type) {
    return of(Kind.CAST, type, List.of("CAST(", " AS " + type + ")"), List.of(operand));
  }

  static Term infix(Kind kind, String operator, List<Term> operands) {
    return joined(kind, operator, "(", " " + operator + " ", ")", operands);
  }

  static Term joined(
      Kind kind,
      String name,
      String prefix,
      String separator,
      String suffix,
      List<Term> arguments) {
    if (arguments.isEmpty()) {
      return constant(kind, name, prefix + suffix);
    }
    List<String> text = new ArrayList<>(Collections.nCopies(arguments.size() + 1, separator));
    text.set(0, prefix);
    text.set(arguments.size(), suffix);
    return of(kind, name, text, arguments);
  }

  static Term of(Kind kind, String name, List<String> text, List<Term> arguments) {
    StringBuilder sql = new StringBuilder(text.getFirst());
    boolean readsRows = false;
    boolean variable = false;
    for (int i = 0; i < arguments.size(); i++) {
      Term argument = arguments.get(i);
      sql.append(argument.sql).append(text.get(i + 1));
      Refusal.unless(sql.length() <= CHARACTERS_MAX, "an expression is too long");
      readsRows |= argument.readsRows;
      variable |= argument.variable;
    }
    String type = kind == Kind.COMPARISON || kind == Kind.LOGIC ? "BOOLEAN" : null;
    return new Term(kind, name, sql.toString(), text, arguments, type, readsRows, variable, null);
  }

  Term asVariable() {
    return new Term(kind, name, sql, text, arguments, type, readsRows, true, grain);
  }

  Term withGrain(TimeGrains.@Nullable Grain sufficient) {
    return new Term(kind, name, sql, text, arguments, type, readsRows, variable, sufficient);
  }

  boolean is(Kind otherKind, String otherName) {
    return kind == otherKind && name.equals(otherName);
  }

  /** Lists the terms without arguments within this term. */
  List<Term> leaves() {
    if (arguments.isEmpty()) {
      return List.of(this);
    }
    List<Term> leaves = new ArrayList<>();
    for (Term argument : arguments) {
      leaves.addAll(argument.leaves());
    }
    return leaves;
  }

  /** Describes the term by its columns and its function, without literals. */
  String describe() {
    Set<String> columns = new LinkedHashSet<>();
    for (Term leaf : leaves()) {
      if (leaf.readsRows) {
        columns.add(leaf.name);
      }
    }
    String names = String.join(", ", columns);
    return kind == Kind.CALL && Character.isLetter(name.charAt(0))
        ? name + "(" + names + ")"
        : names;
  }
}
