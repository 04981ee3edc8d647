package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.types.PgType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The input, output, receive and send functions of the types, with PostgreSQL's names and OIDs.
 * They cannot be called, but drivers identify a type's binary format by them.
 */
final class TypeFunctions {
  private static final List<String> SUFFIXES = List.of("in", "out", "recv", "send");

  /**
   * For each type: the prefix of its functions, their OIDs and volatility in the order of {@link
   * #SUFFIXES}, and whether the input and receive functions take a type modifier.
   */
  private static final String DECLARATIONS =
      """
      array_ 750 751 2400 2401 ssss modifier
      bool 1242 1243 2436 2437 iiii
      bpchar 1044 1045 2430 2431 iiss modifier
      bytea 1244 31 2412 2413 iiii
      char 1245 33 2434 2435 iiii
      date_ 1084 1085 2468 2469 ssii
      float4 200 201 2424 2425 iiii
      float8 214 215 2426 2427 iiii
      int2 38 39 2404 2405 iiii
      int2vector 40 41 2410 2411 iiii
      int4 42 43 2406 2407 iiii
      int8 460 461 2408 2409 iiii
      interval_ 1160 1161 2478 2479 ssii modifier
      json_ 321 322 323 324 iiii
      jsonb_ 3806 3804 3805 3803 iiii
      name 34 35 2422 2423 iiss
      numeric_ 1701 1702 2460 2461 iiii modifier
      oid 1798 1799 2418 2419 iiii
      text 46 47 2414 2415 iiss
      time_ 1143 1144 2470 2471 siii modifier
      timestamp_ 1312 1313 2474 2475 ssii modifier
      timestamptz_ 1150 1151 2476 2477 ssii modifier
      uuid_ 2952 2953 2961 2962 iiii
      varchar 1046 1047 2432 2433 iiss modifier""";

  /** A row of {@code pg_proc}. The arguments and the result are the OIDs of types. */
  record Definition(int oid, String name, char volatility, List<Integer> arguments, int result) {
    String printArguments(String separator) {
      return arguments.stream()
          .map(type -> CatalogTypes.format(type, -1))
          .collect(Collectors.joining(separator));
    }
  }

  private static final Map<String, List<Definition>> BY_TYPE = new HashMap<>();
  private static final Map<String, Definition> BY_NAME = new TreeMap<>();
  private static final Map<String, Definition> BY_OID = new HashMap<>();

  static {
    for (String line : DECLARATIONS.lines().toList()) {
      List<String> words = List.of(line.split(" "));
      String type = words.getFirst().replace("_", "");
      BY_TYPE.put(type, define(type, words));
      for (Definition function : BY_TYPE.get(type)) {
        BY_NAME.put(function.name(), function);
        BY_OID.put(String.valueOf(function.oid()), function);
      }
    }
  }

  private TypeFunctions() {}

  private static List<Definition> define(String typeName, List<String> words) {
    int type =
        typeName.equals("array")
            ? PseudoType.ANYARRAY.oid()
            : PgType.valueOf(typeName.toUpperCase(Locale.ROOT)).oid();
    int text = PseudoType.CSTRING.oid();
    List<Integer> sources = List.of(text, type, PseudoType.INTERNAL.oid(), type);
    List<Integer> results = List.of(type, text, type, PgType.BYTEA.oid());
    List<Definition> functions = new ArrayList<>();
    for (int i = 0; i < SUFFIXES.size(); i++) {
      boolean modifier = words.getLast().equals("modifier") && results.get(i) == type;
      functions.add(
          new Definition(
              Integer.parseInt(words.get(1 + i)),
              words.getFirst() + SUFFIXES.get(i),
              words.get(1 + SUFFIXES.size()).charAt(i),
              modifier
                  ? List.of(sources.get(i), PgType.OID.oid(), PgType.INT4.oid())
                  : List.of(sources.get(i)),
              results.get(i)));
    }
    return functions;
  }

  static Collection<Definition> all() {
    return BY_NAME.values();
  }

  /** Returns a type's input, output, receive and send function, in that order. */
  static List<Definition> of(PgType type) {
    return BY_TYPE.get(type.element() == null ? type.typeName() : "array");
  }

  /** Finds a function by its OID, or by its name with or without the types of its arguments. */
  static Optional<Definition> find(String reference) {
    return Optional.ofNullable(
        BY_OID.getOrDefault(reference, BY_NAME.get(unqualified(reference).split("\\(", -1)[0])));
  }

  /**
   * Implements the cast to {@code regproc}. Clients compare columns with PostgreSQL's other
   * functions too, so those have an OID that matches no row.
   */
  static long oidOf(String reference) {
    if (SessionView.isOid(reference)) {
      return Long.parseLong(reference);
    }
    return reference.equals("-")
        ? 0
        : find(reference)
            .map(function -> (long) function.oid())
            .orElseGet(
                () -> CatalogContents.oid("function " + unqualified(reference), new HashSet<>()));
  }

  /** Prints a {@code regproc} or, with its arguments, a {@code regprocedure}. */
  static String print(String reference, boolean arguments) {
    return find(reference)
        .map(found -> found.name() + (arguments ? "(" + found.printArguments(",") + ")" : ""))
        .orElse(reference.equals("0") ? "-" : unqualified(reference));
  }

  private static String unqualified(String reference) {
    return reference.replaceFirst("^pg_catalog\\.", "");
  }
}
