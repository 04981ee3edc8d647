package dev.weir.web.draft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weir.web.draft.yaml.Declaration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.jgit.diff.DiffFormatter;
import org.eclipse.jgit.diff.EditList;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.util.QuotedString;

/** A change to one document of a source file. */
record SourceChange(String path, Declaration before, Declaration after) {
  private static final int CONTEXT_LINES = 3;

  /**
   * Returns a unified diff whose context stays within the document, so that it reveals no other
   * document of the file.
   *
   * @return empty if {@code git apply} would need a line of another document as context
   */
  Optional<String> toPatch() {
    List<String> old = lines(before.file());
    List<String> next = lines(after.file());
    List<String> from = new ArrayList<>(old.subList(before.startLine(), before.endLine()));
    List<String> to = new ArrayList<>(next.subList(after.startLine(), after.endLine()));
    EditList edits = diff(from, to);
    // Git applies a hunk without trailing context only at the end of the file.
    if (edits.getLast().getEndA() == from.size() && before.endLine() < old.size()) {
      String following = old.get(before.endLine());
      if (following.matches("(?s)---\\s+\\S.*")) {
        return Optional.empty();
      }
      from.add(following);
      to.add(following);
    }
    return Optional.of(format(edits, from, to));
  }

  private String format(EditList edits, List<String> from, List<String> to) {
    String a = QuotedString.GIT_PATH.quote("a/" + path);
    String b = QuotedString.GIT_PATH.quote("b/" + path);
    ByteArrayOutputStream hunks = new ByteArrayOutputStream();
    int offset = before.startLine();
    try (DiffFormatter formatter =
        new DiffFormatter(hunks) {
          @Override
          protected void writeHunkHeader(
              int startA, int endA, int startB, int endB, String function) throws IOException {
            super.writeHunkHeader(
                startA + offset, endA + offset, startB + offset, endB + offset, function);
          }
        }) {
      formatter.setContext(CONTEXT_LINES);
      formatter.format(edits, raw(from), raw(to));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return String.join(
        "\n", "diff --git " + a + " " + b, "--- " + a, "+++ " + b, hunks.toString(UTF_8));
  }

  private static EditList diff(List<String> from, List<String> to) {
    return new HistogramDiff().diff(RawTextComparator.DEFAULT, raw(from), raw(to));
  }

  private static RawText raw(List<String> lines) {
    return new RawText(String.join("", lines).getBytes(UTF_8));
  }

  /** Splits text into lines that include their line breaks. */
  private static List<String> lines(String text) {
    return Pattern.compile("(?<=\n)").splitAsStream(text).toList();
  }
}
