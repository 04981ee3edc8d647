package dev.weir.formats.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextSourceTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "UTF-8, § 5",
    "UTF-8, a\ufffdb",
    "windows-1252, Größe",
    "windows-1252, £5",
    "windows-1252, 12\u00a0€",
    "windows-1252, määrä",
    "windows-1252, kWh/m³a Cost£m Total¹ NºFactura ¿Cómo?",
    "windows-1252, José Søren Genève Málaga Novotný",
    "windows-1252, Sigurður Bergþóra Mýrdal Ísafjörður",
    "x-UTF-16LE-BOM, Novotný Černý Veselý",
    "windows-1251, Новосибирск",
    "GBK, 中华人民共和国"
  })
  void shouldDetectTheCharacterSetFromOneValue(String charset, String value) throws IOException {
    for (int rows : List.of(1, 100)) {
      String text = "id,name\r\n" + ("1," + value + "\r\n").repeat(rows);
      assertThat(read(text.getBytes(charset), Map.of())).isEqualTo(text);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200_000})
  void shouldRefuseAMixtureOfCharacterSets(int rowsBetween) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    text.writeBytes("id,name\n1,Köln\n".getBytes(StandardCharsets.UTF_8));
    text.writeBytes(
        ("1,plain\n".repeat(rowsBetween) + "2,Fürth\n").getBytes(StandardCharsets.ISO_8859_1));

    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read(text.toByteArray(), Map.of()))
        .withMessage("the file is not encoded in UTF-8")
        .satisfies(failure -> assertThat(failure.hint()).contains("--encoding"));
  }

  @ParameterizedTest
  @CsvSource({"UTF-16LE, Paris", "UTF-16BE, Köln", "windows-1256, القاهرة"})
  void shouldRequireACharacterSetThatItCannotDetect(String charset, String city)
      throws IOException {
    String text = "id,city\n1," + city + "\n";
    byte[] bytes = text.getBytes(charset);

    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read(bytes, Map.of()))
        .satisfies(failure -> assertThat(failure.hint()).contains("--encoding"));
    assertThat(read(bytes, Map.of(FileOption.ENCODING, charset))).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1250, pl, windows-1250",
    "ISO-8859-2, pl, windows-1250",
    "windows-1250, cs, windows-1250",
    "windows-1250, sk, windows-1250",
    "windows-1250, hr, windows-1250",
    "windows-1254, tr, windows-1254"
  })
  void shouldRefuseALatinScriptThatIsNotWestern(String charset, String language, String suggested)
      throws IOException {
    assertRefused(listCountries(language).getBytes(charset), suggested);
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1250, Wrocław",
    "windows-1250, Dvořák",
    "windows-1250, Győr",
    "windows-1250, Bucureşti",
    "windows-1250, Petrović",
    "windows-1254, İZMİR"
  })
  void shouldRefuseSuchAScriptByOneName(String charset, String name) throws IOException {
    assertRefused(("id,name\r\n1," + name + "\r\n").getBytes(charset), charset);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ca", "da", "de", "es", "et", "fi", "fr", "is", "it", "pt", "sv"})
  void shouldReadWesternLanguages(String language) throws IOException {
    byte[] bytes = listCountries(language).getBytes("windows-1252");

    assertThat(read(bytes, Map.of())).isEqualTo(new String(bytes, "windows-1252"));
  }

  private static String listCountries(String language) {
    return Stream.of(Locale.getISOCountries())
        .map(code -> code + ";" + Locale.of("", code).getDisplayCountry(Locale.of(language)))
        .collect(Collectors.joining("\r\n"));
  }

  private void assertRefused(byte[] bytes, String suggested) {
    assertThatExceptionOfType(WeirException.class)
        .isThrownBy(() -> read(bytes, Map.of()))
        .satisfies(failure -> assertThat(failure.hint()).contains("--encoding", suggested));
  }

  private String read(byte[] bytes, Map<FileOption, String> options) throws IOException {
    Path file = Files.write(folder.resolve("file"), bytes);
    TextSource source = TextSource.of(file, TextOptions.of(options, FileOption.Tool.COMMAND));
    try (Reader reader = source.reader()) {
      return reader.readAllAsString();
    } catch (IOException failure) {
      throw source.toReadError(failure);
    }
  }
}
