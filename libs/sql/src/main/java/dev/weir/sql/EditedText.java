package dev.weir.sql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Text with some ranges replaced. It maps positions in the edited text back to the original, so
 * that errors point to the text that the user wrote. Immutable.
 */
public final class EditedText {

  /**
   * The replacement of one range.
   *
   * @param start index of the first replaced character
   * @param end end index, exclusive; equal to {@code start} for an insertion
   * @param replacement the new text
   */
  public record Edit(int start, int end, String replacement) {
    /** The replacement of one token. */
    public Edit(Token token, String replacement) {
      this(token.start(), token.end(), replacement);
    }
  }

  private final String text;
  private final List<Edit> edits;

  /** The text to which the edits apply, if that is itself edited. */
  private final @Nullable EditedText base;

  private EditedText(String text, List<Edit> edits, @Nullable EditedText base) {
    this.text = text;
    this.edits = edits;
    this.base = base;
  }

  /**
   * Applies {@code edits} to {@code original}. The edits may be in any order but must not overlap.
   * Equal replacements count once, because a syntax tree repeats some expressions, such as the
   * operand of a simple CASE.
   */
  public static EditedText of(String original, List<Edit> edits) {
    if (edits.isEmpty()) {
      return new EditedText(original, List.of(), null);
    }
    List<Edit> ordered = new ArrayList<>(edits.size());
    Set<Edit> replacements = new HashSet<>();
    for (Edit edit : edits) {
      if (edit.start() == edit.end() || replacements.add(edit)) {
        ordered.add(edit);
      }
    }
    ordered.sort(Comparator.comparingInt(Edit::start).thenComparingInt(Edit::end));
    StringBuilder edited = new StringBuilder(original.length() + 64);
    int copied = 0;
    for (Edit edit : ordered) {
      edited.append(original, copied, edit.start()).append(edit.replacement());
      copied = edit.end();
    }
    edited.append(original, copied, original.length());
    return new EditedText(edited.toString(), List.copyOf(ordered), null);
  }

  /** Applies further edits to the edited text. Positions still map back to the first original. */
  public EditedText then(List<Edit> further) {
    return then(of(text, further));
  }

  /** Like {@link #then(List)}, for edits that have been applied to a text with these positions. */
  public EditedText then(EditedText next) {
    return new EditedText(next.text, next.edits, next.base == null ? this : then(next.base));
  }

  /**
   * Replaces single tokens, and retains the comments and whitespace between them.
   *
   * @param replacements called once for each token, in order; returns null to retain the token
   */
  public static String replaceTokens(String sql, Function<Token, @Nullable String> replacements) {
    List<Edit> edits = new ArrayList<>();
    SqlLexer lexer = new SqlLexer(sql);
    for (Token token = lexer.next(); token.kind() != Token.Kind.END; token = lexer.next()) {
      String replacement = replacements.apply(token);
      if (replacement != null) {
        edits.add(new Edit(token, replacement));
      }
    }
    return of(sql, edits).text();
  }

  /**
   * Returns a copy in which {@code from} is replaced by {@code to}. Only text that the edits
   * inserted is searched; the original text is unaffected.
   */
  public EditedText replacing(String original, String from, String to) {
    return of(
        original,
        edits.stream()
            .map(edit -> new Edit(edit.start(), edit.end(), edit.replacement().replace(from, to)))
            .toList());
  }

  /** Returns the edited text. */
  public String text() {
    return text;
  }

  /** Maps an index in the edited text to its index in the original text. */
  public int toOriginal(int index) {
    return base == null ? undoEdits(index) : base.toOriginal(undoEdits(index));
  }

  private int undoEdits(int index) {
    int shift = 0;
    for (Edit edit : edits) {
      int start = edit.start() + shift;
      if (index < start) {
        break;
      }
      if (index < start + edit.replacement().length()) {
        return edit.start();
      }
      shift += edit.replacement().length() - (edit.end() - edit.start());
    }
    return index - shift;
  }
}
