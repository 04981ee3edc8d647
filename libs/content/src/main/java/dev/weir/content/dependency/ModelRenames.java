package dev.weir.content.dependency;

import dev.weir.content.query.QuerySource;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.model.ModelMeasure;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The measures, joins and calculated columns that a new version of a model renames. All renames
 * apply at once, so two names can be swapped. Immutable.
 *
 * @param names the new name for each earlier name
 */
public record ModelRenames(Map<Name, String> names) {
  public static final ModelRenames NONE = new ModelRenames(Map.of());

  /** A part of a model that has a name. */
  enum Kind {
    MEASURE,
    JOIN,
    COLUMN;

    List<String> listNames(QuerySource model) {
      return switch (this) {
        case MEASURE -> model.measures().stream().map(ModelMeasure::name).toList();
        case JOIN -> model.joins().stream().map(ModelJoin::name).toList();
        case COLUMN -> model.columns().stream().map(CalculatedColumn::name).toList();
      };
    }
  }

  /** The name of a measure, join or calculated column, in lowercase. */
  record Name(Kind kind, String text) {
    Name {
      text = text.toLowerCase(Locale.ROOT);
    }

    boolean isIn(QuerySource model) {
      return kind.listNames(model).stream().anyMatch(text::equalsIgnoreCase);
    }
  }

  /**
   * Parses a list such as {@code measure:sales:revenue,join:client:customer}.
   *
   * @throws WeirException BAD_REQUEST unless each earlier name is in {@code before} and each new
   *     name in {@code after}
   */
  public static ModelRenames parse(@Nullable String text, QuerySource before, QuerySource after) {
    if (text == null || text.isEmpty()) {
      return NONE;
    }
    Map<Name, String> names = new HashMap<>();
    for (String entry : text.split(",", -1)) {
      String[] parts = entry.split(":", -1);
      Kind kind =
          Arrays.stream(Kind.values())
              .filter(one -> parts.length == 3 && one.name().equalsIgnoreCase(parts[0]))
              .findFirst()
              .orElseThrow(() -> invalid(entry, "is malformed"));
      Name from = new Name(kind, parts[1]);
      if (!from.isIn(before) || !kind.listNames(after).contains(parts[2])) {
        throw invalid(entry, "does not match the stored model and its new version");
      }
      if (names.put(from, parts[2]) != null) {
        throw invalid(entry, "repeats an earlier name");
      }
    }
    return new ModelRenames(Map.copyOf(names));
  }

  private static WeirException invalid(String entry, String reason) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "The rename '" + entry + "' " + reason + ".",
        "Write each rename as KIND:OLD:NEW, where KIND is measure, join or column.");
  }

  String measure(String name) {
    return names.getOrDefault(new Name(Kind.MEASURE, name), name);
  }

  String join(String name) {
    return names.getOrDefault(new Name(Kind.JOIN, name), name);
  }

  String field(String name) {
    int dot = name.indexOf('.');
    String join = dot < 0 ? null : names.get(new Name(Kind.JOIN, name.substring(0, dot)));
    return join != null
        ? join + name.substring(dot)
        : Objects.requireNonNullElse(names.get(new Name(Kind.COLUMN, name)), name);
  }
}
