package dev.weir.engine.dialect.function;

import java.util.List;

/** A node of the syntax tree of a regular expression. Immutable. */
sealed interface RegexNode
    permits CharacterSet,
        RegexNode.Anchor,
        RegexNode.Lookaround,
        RegexNode.Sequence,
        RegexNode.Choice,
        RegexNode.Repeat,
        RegexNode.Group {
  /** Whether a node prefers its longest or its shortest match. */
  enum Greed {
    NONE,
    LONGEST,
    SHORTEST
  }

  /** A constraint on the two characters around a position. */
  enum Anchor implements RegexNode {
    TEXT_START,
    TEXT_END,
    LINE_START,
    LINE_END,
    WORD_START,
    WORD_END,
    WORD_BOUNDARY,
    NO_WORD_BOUNDARY
  }

  /** A constraint that a match of the body starts, or ends, at a position. */
  record Lookaround(RegexNode body, boolean ahead, boolean negated) implements RegexNode {}

  /** A concatenation. */
  record Sequence(List<RegexNode> items) implements RegexNode {}

  /** Two or more alternatives. */
  record Choice(List<RegexNode> branches) implements RegexNode {}

  /** A quantified atom. A negative {@code max} means no limit. */
  record Repeat(RegexNode body, int min, int max, Greed greed) implements RegexNode {}

  /** A capturing group, numbered from 1. */
  record Group(RegexNode body, int number) implements RegexNode {}
}
