package dev.weir.engine.dialect.function;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.dialect.function.RegexAutomaton.Edge;
import dev.weir.engine.dialect.function.RegexAutomaton.Part;
import dev.weir.engine.dialect.function.RegexNode.Anchor;
import dev.weir.engine.dialect.function.RegexNode.Lookaround;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Runs parts of a {@link RegexAutomaton} over one string, without backtracking. Positions count
 * code points. Not thread-safe.
 */
final class RegexScanner {
  /** Bounds the work for one string to about a second. */
  private static final long STEPS_MAX = 100_000_000;

  /** The matches that a scan reports. */
  enum Mode {
    /** All that begin at the origin. */
    ANCHORED,
    /** The shortest that begins at the origin. */
    SHORTEST,
    /** All, wherever they begin. */
    UNANCHORED
  }

  private final RegexAutomaton automaton;
  private final int[] text;
  private final Map<Integer, BitSet> lookarounds = new HashMap<>();

  /** The last round in which each state was active. */
  private final int[] rounds;

  /** The active states, and those for the next position. */
  private final int[] active;

  private final int[] pending;
  private int activeCount;
  private int round;
  private long steps;

  RegexScanner(RegexAutomaton automaton, int[] text) {
    this.automaton = automaton;
    this.text = text;
    rounds = new int[automaton.size()];
    active = new int[automaton.size()];
    pending = new int[automaton.size()];
    for (Part part : automaton.lookarounds()) {
      Part body = part.children().getFirst();
      lookarounds.put(
          part.entry(),
          ((Lookaround) part.node()).ahead()
              ? scan(body.exit(), body.entry(), text.length, 0, Mode.UNANCHORED)
              : scan(body.entry(), body.exit(), 0, text.length, Mode.UNANCHORED));
    }
  }

  /**
   * Runs the states between {@code from} and {@code to}, backwards if {@code to} is the lower one.
   *
   * @return the distances from the position {@code origin}, up to the position {@code limit}, at
   *     which the state {@code to} is reached
   */
  BitSet scan(int from, int to, int origin, int limit, Mode mode) {
    BitSet reached = new BitSet();
    int pendingCount = 0;
    for (int distance = 0; distance <= Math.abs(limit - origin); distance++) {
      round++;
      activeCount = 0;
      if (distance == 0 || mode == Mode.UNANCHORED) {
        activate(from);
      }
      for (int i = 0; i < pendingCount; i++) {
        activate(pending[i]);
      }
      pendingCount = advance(from, to, from < to ? origin + distance : origin - distance);
      if (rounds[to] == round) {
        reached.set(distance);
      }
      if ((pendingCount == 0 && mode != Mode.UNANCHORED)
          || (mode == Mode.SHORTEST && !reached.isEmpty())) {
        break;
      }
    }
    return reached;
  }

  /** Follows the transitions at one position, and returns the number of pending states. */
  private int advance(int from, int to, int position) {
    boolean forward = from < to;
    int c = characterAt(forward ? position : position - 1);
    int count = 0;
    for (int i = 0; i < activeCount; i++) {
      for (Edge edge = automaton.edges(active[i], forward); edge != null; edge = edge.next()) {
        Part condition = edge.condition();
        if (edge.target() < Math.min(from, to) || edge.target() > Math.max(from, to)) {
          continue;
        }
        if (condition != null && condition.node() instanceof CharacterSet set) {
          charge(set.cost(c));
          if (c >= 0 && set.contains(c)) {
            pending[count++] = edge.target();
          }
        } else if (condition == null || holds(condition, position)) {
          activate(edge.target());
        }
      }
    }
    charge(activeCount);
    return count;
  }

  /** Counts work towards the limit for the string. */
  void charge(int work) {
    steps += work;
    if (steps > STEPS_MAX) {
      throw new FunctionException(
          FunctionException.LIMIT_EXCEEDED,
          "a regular expression needs too many steps for a string of "
              + text.length
              + " characters",
          "Simplify the pattern, or use DuckDB's regexp_extract.");
    }
  }

  private void activate(int state) {
    if (rounds[state] != round) {
      rounds[state] = round;
      active[activeCount++] = state;
    }
  }

  private boolean holds(Part constraint, int position) {
    if (constraint.node() instanceof Lookaround lookaround) {
      BitSet matches = Objects.requireNonNull(lookarounds.get(constraint.entry()));
      return matches.get(lookaround.ahead() ? text.length - position : position)
          != lookaround.negated();
    }
    int before = characterAt(position - 1);
    int after = characterAt(position);
    return switch ((Anchor) constraint.node()) {
      case TEXT_START -> before < 0;
      case TEXT_END -> after < 0;
      case LINE_START -> before < 0 || before == '\n';
      case LINE_END -> after < 0 || after == '\n';
      case WORD_START -> !CharacterSet.isWord(before) && CharacterSet.isWord(after);
      case WORD_END -> CharacterSet.isWord(before) && !CharacterSet.isWord(after);
      case WORD_BOUNDARY -> CharacterSet.isWord(before) != CharacterSet.isWord(after);
      case NO_WORD_BOUNDARY -> CharacterSet.isWord(before) == CharacterSet.isWord(after);
    };
  }

  private int characterAt(int position) {
    return position >= 0 && position < text.length ? text[position] : -1;
  }
}
