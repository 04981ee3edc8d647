package dev.weir.engine.dialect.function;

import dev.weir.engine.dialect.function.RegexNode.Anchor;
import dev.weir.engine.dialect.function.RegexNode.Choice;
import dev.weir.engine.dialect.function.RegexNode.Greed;
import dev.weir.engine.dialect.function.RegexNode.Group;
import dev.weir.engine.dialect.function.RegexNode.Lookaround;
import dev.weir.engine.dialect.function.RegexNode.Repeat;
import dev.weir.engine.dialect.function.RegexNode.Sequence;
import java.util.BitSet;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression in the syntax of RE2, with which DuckDB matches much faster than {@link
 * RegexMatcher}. Immutable.
 *
 * @param sameMatches whether RE2 also finds the same text as PostgreSQL, and not only whether a
 *     match exists. RE2 takes the first alternative instead of the longest, and skips some empty
 *     matches.
 * @param anchored whether a match depends on the preceding text
 */
record Re2Pattern(String text, boolean sameMatches, boolean anchored) {
  /** RE2's limit on the product of nested repetition counts. */
  private static final int COPIES_MAX = 1_000;

  /** RE2's memory limit, in characters. A Unicode class needs as much as a hundred characters. */
  private static final int SIZE_MAX = 20_000;

  private static final int UNICODE_CLASS_SIZE = 100;

  /** Marks a node that can match an empty string, among its possible first characters. */
  private static final int EMPTY = 129;

  /** Returns null if RE2 cannot evaluate the expression. Its word boundaries know only ASCII. */
  static @Nullable Re2Pattern find(RegexNode root, boolean ignoreCase) {
    Printer printer = new Printer();
    String text = (ignoreCase ? "(?ims)" : "(?ms)") + printer.print(root, 1);
    return printer.supported && printer.size <= SIZE_MAX
        ? new Re2Pattern(
            text,
            !first(root).get(EMPTY) && isDeterministic(root, new BitSet(), false),
            printer.anchored)
        : null;
  }

  /**
   * Returns whether the next character decides every choice, so that no rule of precedence applies.
   *
   * @param following the characters that can follow the node
   */
  private static boolean isDeterministic(RegexNode node, BitSet following, boolean repeated) {
    return switch (node) {
      case Group group -> !repeated && isDeterministic(group.body(), following, false);
      case Repeat repeat -> {
        BitSet start = first(repeat.body());
        boolean loops = repeat.max() != 1;
        yield repeat.greed() != Greed.SHORTEST
            && !start.get(EMPTY)
            && (repeat.min() == repeat.max() || !start.intersects(following))
            && isDeterministic(
                repeat.body(), loops ? union(start, following) : following, repeated || loops);
      }
      case Choice choice -> {
        BitSet taken = empty();
        for (RegexNode branch : choice.branches()) {
          BitSet start = first(branch);
          if (start.intersects(taken) || !isDeterministic(branch, following, repeated)) {
            yield false;
          }
          taken.or(start);
        }
        yield true;
      }
      case Sequence sequence -> {
        BitSet next = following;
        for (RegexNode item : sequence.items().reversed()) {
          if (!isDeterministic(item, next, repeated)) {
            yield false;
          }
          next = concatenate(first(item), next);
        }
        yield true;
      }
      default -> true;
    };
  }

  private static BitSet first(RegexNode node) {
    return switch (node) {
      case CharacterSet set -> set.outline();
      case Group group -> first(group.body());
      case Repeat repeat ->
          repeat.min() == 0 ? union(first(repeat.body()), empty()) : first(repeat.body());
      case Choice choice ->
          choice.branches().stream().map(Re2Pattern::first).reduce(new BitSet(), Re2Pattern::union);
      case Sequence sequence ->
          sequence.items().stream().map(Re2Pattern::first).reduce(empty(), Re2Pattern::concatenate);
      default -> empty();
    };
  }

  private static BitSet concatenate(BitSet left, BitSet right) {
    return left.get(EMPTY) ? union(left.get(0, EMPTY), right) : left;
  }

  private static BitSet union(BitSet left, BitSet right) {
    BitSet both = (BitSet) left.clone();
    both.or(right);
    return both;
  }

  private static BitSet empty() {
    BitSet set = new BitSet();
    set.set(EMPTY);
    return set;
  }

  private static final class Printer {
    private boolean supported = true;
    private boolean anchored;
    private long size;

    String print(RegexNode node, int copies) {
      if (copies > COPIES_MAX) {
        return unsupported();
      }
      anchored |= node == Anchor.TEXT_START || node == Anchor.LINE_START;
      return switch (node) {
        case CharacterSet set -> {
          String text = set.re2();
          size += (long) copies * (text.contains("\\p") ? UNICODE_CLASS_SIZE : 1);
          yield text;
        }
        case Group group -> "(" + print(group.body(), copies) + ")";
        case Sequence sequence -> join(sequence.items(), "", copies);
        case Choice choice -> join(choice.branches(), "|", copies);
        case Repeat(RegexNode body, int min, int max, _) ->
            print(body, copies * Math.max(1, Math.max(min, max)))
                + "{"
                + min
                + ","
                + (max < 0 ? "" : max)
                + "}";
        case Anchor anchor ->
            switch (anchor) {
              case TEXT_START -> "\\A";
              case TEXT_END -> "\\z";
              case LINE_START -> "^";
              case LINE_END -> "$";
              default -> unsupported();
            };
        case Lookaround _ -> unsupported();
      };
    }

    private String join(List<RegexNode> nodes, String separator, int copies) {
      StringJoiner text = new StringJoiner(separator, "(?:", ")");
      for (RegexNode node : nodes) {
        text.add(print(node, copies));
      }
      return text.toString();
    }

    private String unsupported() {
      supported = false;
      return "";
    }
  }
}
