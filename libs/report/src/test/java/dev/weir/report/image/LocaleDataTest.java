package dev.weir.report.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocaleDataTest {
  private static final ChartRenderer RENDERER = new ChartRenderer();

  private static final String INPUT =
      """
      {"title": "T", "note": "", "flow": true, "paged": false, "locale": "%s",
       "spec": {"layout": [], "charts": [{"name": "c", "type": "Table",
         "formats": {"amount": {"kind": "Money", "unit": "USD"}}}]},
       "answers": {"c": {
         "columns": [{"name": "amount", "type": "DOUBLE"}, {"name": "size", "type": "DECIMAL(9,1)"},
                     {"name": "due", "type": "DATE"}],
         "rows": [[-1234567.5, "1234.5", "1998-10-06"]]}}}
      """;

  /** The expected texts are those of V8's {@code Intl}, which the page uses in Chromium. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          en-US | −$1,234,567.50    | 1,234.5 | Oct 6, 1998
          en-GB | −US$1,234,567.50  | 1,234.5 | 6 Oct 1998
          en-IN | −$12,34,567.50    | 1,234.5 | 6 Oct 1998
          de-DE | −1.234.567,50 $   | 1.234,5 | 6. Okt. 1998
          fr-FR | −1 234 567,50 $US | 1 234,5 | 6 oct. 1998
          es-ES | −1.234.567,50 US$ | 1234,5  | 6 oct 1998
          it-IT | −1.234.567,50 USD | 1234,5  | 6 ott 1998
          nl-NL | US$ −1.234.567,50 | 1.234,5 | 6 okt 1998
          pt-BR | −US$ 1.234.567,50 | 1.234,5 | 6 de out. de 1998
          ja-JP | −$1,234,567.50    | 1,234.5 | 1998年10月6日
          """)
  void shouldWriteNumbersAndDatesAsTheBrowserDoes(
      String locale, String amount, String size, String date) {
    String svg = RENDERER.renderPages(INPUT.formatted(locale)).getFirst().svg();

    assertThat(svg.replaceAll("\\h", " "))
        .contains(">" + amount + "<", ">" + size + "<", ">" + date + "<");
  }
}
