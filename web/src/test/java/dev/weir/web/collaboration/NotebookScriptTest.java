package dev.weir.web.collaboration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.database.notebook.NotebookDocument;
import dev.weir.database.notebook.NotebookEdit;
import dev.weir.web.collaboration.NotebookScript.Contents;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NotebookScriptTest {
  @AutoClose private final NotebookScript script = new NotebookScript();

  @Test
  void shouldPreserveEveryCharacterOfALongText() {
    String text = "\ufeffé\0%41 東京 \uD83D\uDE00\n".repeat(5_000);

    byte[] state = script.create(spec(text + "\uD83D", "a"));

    assertThat(new String(state, StandardCharsets.UTF_8)).contains(text);
    assertThat(cellFields(script.read(document(state)), "sql")).containsExactly(text + "\ufffd");
  }

  @Test
  void shouldRejectTruncatedEditsAndInvalidUtf8() {
    byte[] state = script.create(spec("SELECT 'é'", "a"));
    byte[] damaged = state.clone();
    damaged[new String(state, StandardCharsets.ISO_8859_1).indexOf("SELECT")] = (byte) 0xff;

    for (byte[] edit : List.of(Arrays.copyOf(state, state.length / 2), damaged)) {
      assertThatExceptionOfType(WeirException.class)
          .isThrownBy(() -> script.check(edit))
          .withMessageContaining("not a valid Yjs update");
    }
    script.check(state);
  }

  @Test
  void shouldResolveAConflictUntilTheResolvingEditIsStored() {
    byte[] state = script.create(spec("SELECT 1", "a"));
    byte[] mine = script.change(List.of(state), spec("SELECT 1", "a", "b")).edit();
    byte[] theirs = script.change(List.of(state), spec("SELECT 1", "a", "b")).edit();

    assertThat(script.read(document(state, mine, theirs)).resolvingEdit()).isNotNull();
    byte[] resolving =
        Objects.requireNonNull(script.read(document(state, mine, theirs)).resolvingEdit());

    Contents resolved = script.read(document(state, mine, theirs, resolving));
    assertThat(resolved.resolvingEdit()).isNull();
    assertThat(cellFields(resolved, "name")).hasSize(3).doesNotHaveDuplicates();
  }

  private static String spec(String sql, String... names) {
    List<Map<String, String>> cells =
        Stream.of(names).map(name -> Map.of("name", name, "type", "Query", "sql", sql)).toList();
    return InternalJson.write(JsonMappers.STRICT, Map.of("cells", cells));
  }

  private static List<String> cellFields(Contents contents, String field) {
    return InternalJson.readTree(JsonMappers.STRICT, contents.spec()).findValuesAsText(field);
  }

  private static NotebookDocument document(byte[] state, byte[]... edits) {
    List<NotebookEdit> numbered =
        IntStream.range(0, edits.length).mapToObj(i -> new NotebookEdit(i + 1, edits[i])).toList();
    return new NotebookDocument("id", 0, 0, 0, edits.length, state, numbered);
  }
}
