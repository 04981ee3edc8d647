package dev.weir.engine.dialect.function;

import dev.weir.engine.dialect.function.RegexAutomaton.Part;
import dev.weir.engine.dialect.function.RegexNode.Choice;
import dev.weir.engine.dialect.function.RegexNode.Greed;
import dev.weir.engine.dialect.function.RegexNode.Group;
import dev.weir.engine.dialect.function.RegexNode.Repeat;
import dev.weir.engine.dialect.function.RegexScanner.Mode;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the successive matches in a string by PostgreSQL's rules: the whole match is the longest or
 * shortest at the earliest position, and is then divided among the subexpressions from left to
 * right. Positions count code points from 0. Not thread-safe.
 */
final class RegexMatcher {
  private final Regex regex;
  private final Part root;
  private final int[] text;
  private final RegexScanner scanner;

  /** The distances from the end of the string at which a match starts. */
  private final BitSet candidates;

  /** The start and the end of each group; -1 if it is not part of the match. */
  private final int[] bounds;

  private boolean divided;
  private int next;

  RegexMatcher(RegexAutomaton automaton, String string, long start) {
    regex = automaton.regex();
    root = automaton.root();
    text = string.codePoints().toArray();
    scanner = new RegexScanner(automaton, text);
    candidates = scanner.scan(root.exit(), root.entry(), text.length, 0, Mode.UNANCHORED);
    bounds = new int[2 * regex.groups() + 2];
    next = Math.clamp(start, 0, text.length + 1);
  }

  Regex regex() {
    return regex;
  }

  int length() {
    return text.length;
  }

  /** Moves to the next match, and returns whether there is one. */
  boolean find() {
    int distance = candidates.previousSetBit(text.length - next);
    if (distance < 0) {
      return false;
    }
    int start = text.length - distance;
    Mode mode = root.prefersShortest() ? Mode.SHORTEST : Mode.ANCHORED;
    bounds[0] = start;
    bounds[1] =
        start + scanner.scan(root.entry(), root.exit(), start, text.length, mode).length() - 1;
    next = Math.max(bounds[1], start + 1);
    divided = false;
    return true;
  }

  int start(int group) {
    if (group > 0 && !divided) {
      scanner.charge(bounds.length);
      Arrays.fill(bounds, 2, bounds.length, -1);
      divide(root, bounds[0], bounds[1]);
      divided = true;
    }
    return group > regex.groups() ? -1 : bounds[2 * group];
  }

  int end(int group) {
    return start(group) < 0 ? -1 : bounds[2 * group + 1];
  }

  @Nullable String group(int group) {
    scanner.charge(1);
    return start(group) < 0 ? null : text(start(group), end(group));
  }

  String text(int start, int end) {
    return new String(text, start, end - start);
  }

  private void divide(Part part, int start, int end) {
    if (!part.captures()) {
      return;
    }
    Part last = part.children().getLast();
    switch (part.node()) {
      case Group group -> {
        bounds[2 * group.number()] = start;
        bounds[2 * group.number() + 1] = end;
        divide(last, start, end);
      }
      case Choice _ ->
          divide(
              part.children().stream()
                  .filter(branch -> matches(branch, start, end))
                  .findFirst()
                  .orElseThrow(),
              start,
              end);
      case Repeat repeat when repeat.min() == 0 ->
          divideOptional(part, repeat.max() < 0, start, end);
      case Repeat _ ->
          divide(
              last,
              split(part, part.entry(), last.entry() - 1, start, end, part.prefersShortest()),
              end);
      default -> divideSequence(part, start, end);
    }
  }

  /** Adjacent items count as one if they capture nothing and their preferences agree. */
  private void divideSequence(Part sequence, int start, int end) {
    int position = start;
    int runEntry = sequence.entry() + 1;
    List<Greed> runGreeds = List.of();
    for (Part item : sequence.children()) {
      if (!item.captures()
          && item.greeds().size() < 2
          && (runGreeds.isEmpty() || runGreeds.containsAll(item.greeds()))) {
        runGreeds = runGreeds.isEmpty() ? item.greeds() : runGreeds;
        continue;
      }
      if (runEntry < item.entry()) {
        position =
            split(
                sequence,
                runEntry,
                item.entry() - 1,
                position,
                end,
                runGreeds.contains(Greed.SHORTEST));
      }
      int itemEnd =
          split(sequence, item.entry(), item.exit(), position, end, item.prefersShortest());
      divide(item, position, itemEnd);
      position = itemEnd;
      runEntry = item.exit() + 1;
      runGreeds = List.of();
    }
  }

  /** Finds the last repetition. A repetition is empty only if the whole range is. */
  private void divideOptional(Part repeat, boolean loops, int start, int end) {
    Part copy = repeat.children().getFirst();
    if (start == end && (copy.prefersShortest() || !matches(copy, start, end))) {
      return;
    }
    BitSet rests = scanner.scan(repeat.exit(), repeat.entry(), end, start, Mode.ANCHORED);
    int lastStart = start;
    for (int i = 0, position = start; position < end; i++) {
      if (!loops) {
        copy = repeat.children().get(i);
        rests = scanner.scan(repeat.exit(), copy.exit(), end, position, Mode.ANCHORED);
      }
      BitSet lengths = scanner.scan(copy.entry(), copy.exit(), position, end, Mode.ANCHORED);
      lengths.clear(0);
      lastStart = position;
      position += choose(lengths, rests, end - position, copy.prefersShortest());
    }
    divide(copy, lastStart, end);
  }

  /**
   * Returns the position at which the states up to {@code exit} end and the rest of their parent
   * begins.
   */
  private int split(Part parent, int entry, int exit, int start, int end, boolean shortest) {
    BitSet lengths = scanner.scan(entry, exit, start, end, Mode.ANCHORED);
    if (lengths.cardinality() == 1) {
      return start + lengths.length() - 1;
    }
    BitSet rests = scanner.scan(parent.exit(), exit, end, start, Mode.ANCHORED);
    return start + choose(lengths, rests, end - start, shortest);
  }

  private static int choose(BitSet lengths, BitSet rests, int total, boolean shortest) {
    IntStream possible = lengths.stream().filter(length -> rests.get(total - length));
    return (shortest ? possible.findFirst() : possible.max()).orElseThrow();
  }

  private boolean matches(Part part, int start, int end) {
    return scanner.scan(part.entry(), part.exit(), start, end, Mode.ANCHORED).get(end - start);
  }
}
