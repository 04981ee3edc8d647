package dev.weir.engine.dialect.function;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.dialect.function.RegexNode.Anchor;
import dev.weir.engine.dialect.function.RegexNode.Choice;
import dev.weir.engine.dialect.function.RegexNode.Greed;
import dev.weir.engine.dialect.function.RegexNode.Group;
import dev.weir.engine.dialect.function.RegexNode.Lookaround;
import dev.weir.engine.dialect.function.RegexNode.Repeat;
import dev.weir.engine.dialect.function.RegexNode.Sequence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The nondeterministic automaton of a regular expression, by Thompson's construction. Each node has
 * a contiguous range of states, so that it can also run alone, in either direction. Immutable once
 * built.
 */
final class RegexAutomaton {
  private static final int STATES_MAX = 50_000;

  /**
   * The states of one occurrence of a node.
   *
   * @param greeds the distinct preferences within the node, starting with its own
   * @param captures whether it contains a capturing group
   */
  record Part(
      RegexNode node,
      int entry,
      int exit,
      List<Part> children,
      List<Greed> greeds,
      boolean captures) {
    boolean prefersShortest() {
      return greeds.indexOf(Greed.SHORTEST) == 0;
    }
  }

  /**
   * A transition, in a linked list of those of its state.
   *
   * @param condition a character set or a constraint; null for none
   */
  record Edge(int target, @Nullable Part condition, @Nullable Edge next) {}

  private final List<@Nullable Edge> outgoing = new ArrayList<>();
  private final List<@Nullable Edge> incoming = new ArrayList<>();
  private final List<Part> lookarounds = new ArrayList<>();
  private final Regex regex;
  private final Part root;

  RegexAutomaton(Regex regex) {
    this.regex = regex;
    this.root = build(regex.root());
  }

  Regex regex() {
    return regex;
  }

  Part root() {
    return root;
  }

  /** Returns the lookaround constraints, each after those that it contains. */
  List<Part> lookarounds() {
    return lookarounds;
  }

  int size() {
    return outgoing.size();
  }

  @Nullable Edge edges(int state, boolean forward) {
    return (forward ? outgoing : incoming).get(state);
  }

  private Part build(RegexNode node) {
    int entry = addState();
    List<Part> children = new ArrayList<>();
    for (RegexNode child : childrenOf(node)) {
      children.add(build(child));
    }
    Set<Greed> greeds = new LinkedHashSet<>();
    greeds.add(
        node instanceof Repeat repeat
            ? repeat.greed()
            : node instanceof Choice ? Greed.LONGEST : Greed.NONE);
    if (!(node instanceof Lookaround)) {
      children.forEach(child -> greeds.addAll(child.greeds()));
    }
    greeds.remove(Greed.NONE);
    Part part =
        new Part(
            node,
            entry,
            addState(),
            List.copyOf(children),
            List.copyOf(greeds),
            node instanceof Group || children.stream().anyMatch(Part::captures));
    connect(part);
    if (node instanceof Lookaround) {
      lookarounds.add(part);
    }
    return part;
  }

  private static List<RegexNode> childrenOf(RegexNode node) {
    return switch (node) {
      case Sequence sequence -> sequence.items();
      case Choice choice -> choice.branches();
      case Group group -> List.of(group.body());
      case Lookaround lookaround -> List.of(lookaround.body());
      case Repeat(RegexNode body, int min, int max, Greed greed) -> {
        if (min == 0) {
          yield Collections.nCopies(max < 0 ? 1 : max, body);
        }
        // The optional repetitions come first, because only the last repetition captures.
        List<RegexNode> copies = new ArrayList<>(Collections.nCopies(min, body));
        copies.addFirst(new Repeat(body, 0, max - min, greed));
        yield copies;
      }
      default -> List.of();
    };
  }

  private void connect(Part part) {
    switch (part.node()) {
      case CharacterSet _, Anchor _, Lookaround _ -> link(part.entry(), part.exit(), part);
      case Choice _ -> {
        for (Part branch : part.children()) {
          link(part.entry(), branch.entry(), null);
          link(branch.exit(), part.exit(), null);
        }
      }
      case Repeat repeat when repeat.min() == 0 -> {
        link(part.entry(), part.exit(), null);
        chain(part);
        for (Part copy : part.children()) {
          link(copy.exit(), repeat.max() < 0 ? part.entry() : part.exit(), null);
        }
      }
      default -> chain(part);
    }
  }

  private void chain(Part part) {
    link(part.entry(), part.entry() + 1, null);
    part.children().forEach(child -> link(child.exit(), child.exit() + 1, null));
  }

  private void link(int from, int to, @Nullable Part condition) {
    outgoing.set(from, new Edge(to, condition, outgoing.get(from)));
    incoming.set(to, new Edge(from, condition, incoming.get(to)));
  }

  private int addState() {
    if (size() == STATES_MAX) {
      throw new FunctionException(
          FunctionException.INVALID_REGULAR_EXPRESSION,
          "invalid regular expression: regular expression is too complex",
          "Use fewer or smaller repetition counts.");
    }
    outgoing.add(null);
    incoming.add(null);
    return size() - 1;
  }
}
