package dev.weir.report.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Runs the Markdown parser in the server's JavaScript engine, which has no DOM. */
class MarkdownTextTest {
  private static final ChartRenderer RENDERER = new ChartRenderer();

  @Test
  void shouldRenderGithubFlavoredMarkdown() {
    String svg =
        render("# Café &copy;\n\n| a | b |\n| - | - |\n| 1 | **2** |\n\n- [x] www.a.example <b>");

    assertThat(svg)
        .contains(">Café ©</text>", ">1 | 2</text>", ">• [x] www.a.example &lt;b&gt;</text>");
  }

  @Test
  void shouldRenderDeeplyNestedText() {
    assertThat(render(">".repeat(3000) + " deep")).contains("deep</text>");
  }

  private static String render(String markdown) {
    String request =
        """
        {"title": "Notes", "note": "", "flow": true, "paged": true, "answers": {},
         "spec": {"charts": [{"name": "text", "type": "Text", "text": "%s"}], "layout": []}}"""
            .formatted(markdown.replace("\n", "\\n"));
    return RENDERER.renderPages(request).stream().map(Page::svg).collect(Collectors.joining());
  }
}
