package dev.weir.contracts.meta;

import dev.weir.contracts.meta.v1.ListRelationsResponse;
import java.util.Locale;

/** The names of the catalog views that store SQL macros. Listings omit these views. Stateless. */
public final class MacroNames {
  private static final String PREFIX = "__weir_macro__";

  /** An enum type is stored as a macro, under a name that users cannot give to one. */
  private static final String TYPE_PREFIX = PREFIX + "weir_type_";

  private static final String SEQUENCE_PREFIX = PREFIX + "weir_sequence_";

  private MacroNames() {}

  /** Returns the name of the view that stores a sequence. Like a table's, it retains its case. */
  public static String storedSequence(String sequence) {
    return SEQUENCE_PREFIX + sequence;
  }

  /** Returns whether a stored name, which may be qualified, is that of a sequence. */
  public static boolean isSequence(String name) {
    return name.contains(SEQUENCE_PREFIX);
  }

  /** Returns whether an unqualified name stores a macro, rather than a type or a sequence. */
  public static boolean isMacro(String name) {
    return isStored(name) && !isType(name) && !isSequence(name);
  }

  /** Returns the kind of object that has a stored name, in lowercase. */
  public static String kindOf(String name) {
    return isSequence(name) ? "sequence" : isType(name) ? "type" : "macro";
  }

  /** Returns the name of the view that stores an enum type. */
  public static String storedType(String type) {
    return TYPE_PREFIX + type.toLowerCase(Locale.ROOT);
  }

  /** Returns whether a stored name, which may be qualified, is that of an enum type. */
  public static boolean isType(String name) {
    return name.contains(TYPE_PREFIX);
  }

  /** Returns the name of the view that stores a macro. */
  public static String stored(String macro) {
    return PREFIX + macro.toLowerCase(Locale.ROOT);
  }

  /** Returns whether an unqualified name is reserved for a view that stores a macro. */
  public static boolean isStored(String name) {
    return name.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
  }

  /** Returns a stored name, which may be qualified, as users write it. */
  public static String shown(String name) {
    return name.replace(TYPE_PREFIX, "").replace(SEQUENCE_PREFIX, "").replace(PREFIX, "");
  }

  /** Returns a relation's kind and name for a message, such as {@code macro sales.net}. */
  public static String describe(String kind, String name) {
    return name.contains(PREFIX) ? kindOf(name) + " " + shown(name) : kind + " " + name;
  }

  /** Returns a listing without macros. */
  public static ListRelationsResponse omit(ListRelationsResponse all) {
    return all.toBuilder()
        .clearRelations()
        .addAllRelations(
            all.getRelationsList().stream()
                .filter(relation -> !isStored(relation.getName().getName()))
                .toList())
        .build();
  }
}
