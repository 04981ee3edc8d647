package dev.weir.engine.load;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.weir.contracts.upload.FileOption;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** A random CSV or JSON file that is clean or has a few defects, with options and column types. */
final class TestingLoadFile {
  private static final List<Kind> KINDS =
      List.of(
          new Kind(
              "INTEGER|BIGINT|DOUBLE|FLOAT|DECIMAL(9,2)", true, r -> "" + r.nextInt(-999, 99_999)),
          new Kind("BIGINT|DECIMAL(38,0)", true, r -> "" + (r.nextLong() >> r.nextInt(4, 60))),
          new Kind(
              "DOUBLE|FLOAT|DECIMAL(6,2)|DECIMAL(20,5)",
              true,
              r -> r.nextInt(-99, 9_999) + "." + r.nextInt(100)),
          new Kind(
              "DOUBLE|DECIMAL(38,28)",
              true,
              r -> "" + r.nextGaussian() * Math.pow(10, r.nextInt(-9, 9))),
          new Kind("DOUBLE|DECIMAL(9,2)", false, r -> r.nextInt(999) + "," + r.nextInt(100)),
          new Kind("BOOLEAN", true, r -> pick(r, "true|false")),
          new Kind("BOOLEAN", false, r -> pick(r, "TRUE|False")),
          new Kind("DATE|TIMESTAMP|TIMESTAMP WITH TIME ZONE", false, TestingLoadFile::date),
          new Kind("DATE", false, r -> r.nextInt(13, 29) + "/0" + r.nextInt(1, 10) + "/2024"),
          new Kind("TIMESTAMP|TIMESTAMP WITH TIME ZONE", false, TestingLoadFile::timestamp),
          new Kind(
              "TIMESTAMP|TIMESTAMP WITH TIME ZONE",
              false,
              r -> timestamp(r) + pick(r, "Z|+00|-00:00")),
          new Kind(
              "TIMESTAMP WITH TIME ZONE",
              false,
              r -> timestamp(r) + pick(r, "Z|+14|-03:30|-00:30")),
          new Kind("TIME", false, r -> "10:" + r.nextInt(10, 60)),
          new Kind("VARCHAR", false, r -> pick(r, "0|1|2") + r.nextInt(100, 999)),
          new Kind("BLOB", false, r -> pick(r, "AAEC|d2Vpcg==|1234")),
          new Kind("VARCHAR", false, r -> pick(r, "open|closed|n/a")),
          new Kind("VARCHAR", false, r -> r.nextInt(99) + " kg"),
          new Kind("VARCHAR", true, r -> pick(r, "[1, 2.50]|[]|{\"a\": [\"}\\u00e9\\n\", null]}")),
          new Kind(
              "VARCHAR",
              false,
              r ->
                  pick(r, "| |  |#|é|\\|a, b|\"|日本|😀|\t")
                      + "x"
                      + r.nextInt(999)
                      + pick(r, "| |\"|\u3000")),
          new Kind("VARCHAR", false, r -> "a" + pick(r, "||\n|\r\n|\r|\n1,2\n") + r.nextInt(999)));

  private static final String ODD_NUMBERS =
      "007|-0|-0.0|+5|1.|.5|1.234|1,234|1,5|1 000|2.5|1.005|1e5|1E-7|1e99|1e400|1e-400|1e|0x10|1_000|"
          + "NaN|-Infinity|16777217|2147483648|9007199254740993|9223372036854775808|9999.995|10000|"
          + "0.12345678901234567890| 12|12\u2003|١٢|12|12 kg";
  private static final String ODD_DATES =
      "2023-02-29|2024-02-29|1900-02-29|2024-04-31|2024-13-01|0999-01-01|2024-1-5|01/02/2024|infinity|"
          + "2024-01-05 24:00:00|2024-01-05 10:00:60|2024-01-05T10:00|2024-03-31 02:30:00|12:30:00|"
          + "2024-01-05 10:00:00.9999999|2024-01-05T10:00:00+02:00|2024-01-05T10:00:00Z|"
          + "2024-01-05 10:00:00+19|2024-01-05 10:00:00.| 2024-01-05";
  private static final String ODD_WORDS =
      "| |   |\u3000|\u00a0|NULL|null| NULL|\\N|n/a|-|Total|North total|Итого:|yes|true|---|```|{}";
  private static final String ODD_SYNTAX =
      "\"|,|;|\n|\r|\r\n|\n\n|\n,,\n|\n \n|\n---\n|\0|\1|\t| |\\|{|}|[|]|:|/**/|0|\ufeff|\\ud800|"
          + "\"id\":1,|\"ID\":1,|\"late\":1,|\"i\\u0064\":1,|\"\":1,|{}";
  private static final List<Map.Entry<FileOption, String>> OPTIONS =
      List.of(
          Map.entry(FileOption.NULL, ""), Map.entry(FileOption.NULL_VALUES, "n/a,NULL,12"),
          Map.entry(FileOption.DECIMAL, "comma"), Map.entry(FileOption.DATE_FORMAT, "dmy"),
          Map.entry(FileOption.DATE_FORMAT, "%Y-%d-%m"),
              Map.entry(FileOption.TIME_ZONE, "Europe/Berlin"),
          Map.entry(FileOption.ENCODING, "utf-8"), Map.entry(FileOption.COMMENT, "1"),
          Map.entry(FileOption.SKIP, "1"), Map.entry(FileOption.SKIP_AFTER_HEADER, "2"),
          Map.entry(FileOption.SKIP_FOOTER, "1"), Map.entry(FileOption.TOTALS, "skip"));

  private final Random random;
  private final boolean json;
  private final List<Kind> kinds = new ArrayList<>();
  private final List<@Nullable String[]> rows = new ArrayList<>();
  private final Map<String, String> types = new HashMap<>();
  private final Map<FileOption, String> options = new EnumMap<>(FileOption.class);
  private boolean damaged;

  /**
   * @param types the column types that accept the values
   * @param bare whether JSON stores the values without quotes
   */
  private record Kind(String types, boolean bare, Function<Random, String> values) {}

  TestingLoadFile(Random random) {
    this.random = random;
    this.json = random.nextBoolean();
    for (int i = random.nextInt(1, 5); i > 0; i--) {
      Kind kind = KINDS.get(random.nextInt(KINDS.size()));
      if (random.nextBoolean()) {
        types.put("c" + kinds.size(), pick(random, kind.types() + "|VARCHAR"));
      }
      kinds.add(kind);
    }
    for (int i = random.nextInt(20, 200); i > 0; i--) {
      rows.add(
          kinds.stream()
              .map(kind -> random.nextInt(12) == 0 ? null : kind.values().apply(random))
              .toArray(String[]::new));
    }
  }

  void addDefects() {
    damaged = random.nextInt(3) == 0;
    for (int i = random.nextInt(damaged ? 0 : 1, 3); i > 0; i--) {
      int column = random.nextInt(kinds.size());
      String similar = kinds.get(column).types().contains("TIME") ? ODD_DATES : ODD_NUMBERS;
      rows.get(random.nextInt(rows.size()))[column] =
          pick(random, random.nextInt(3) == 0 ? ODD_WORDS : similar);
    }
    if (random.nextInt(3) == 0) {
      Map.Entry<FileOption, String> option = OPTIONS.get(random.nextInt(OPTIONS.size()));
      options.put(option.getKey(), option.getValue());
    }
    if (random.nextInt(3) == 0) {
      options.put(FileOption.ON_ERROR, "report");
    }
  }

  boolean isJson() {
    return json;
  }

  Map<String, String> types() {
    return types;
  }

  Map<FileOption, String> options() {
    return options;
  }

  void writeTo(Path file) throws IOException {
    String newline = pick(random, "\n|\r\n");
    StringBuilder text = new StringBuilder(pick(random, "||\ufeff"));
    text.append(json ? json(newline) : csv(newline)).append(pick(random, "|" + newline));
    int damage = damaged ? random.nextInt(8) : -1;
    int at = random.nextInt(text.length());
    if (damage == 1) {
      text.setLength(at);
    } else if (damage == 2) {
      text.deleteCharAt(at);
    } else if (damage > 2) {
      text.insert(text.indexOf(pick(random, "|\n|,|\""), at) + 1, pick(random, ODD_SYNTAX));
    }
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
    if (damage == 0) {
      bytes[at] = (byte) random.nextInt();
    }
    try (OutputStream plain = Files.newOutputStream(file);
        OutputStream out = random.nextInt(8) == 0 ? new GZIPOutputStream(plain) : plain) {
      out.write(bytes);
    }
  }

  private String csv(String newline) {
    String delimiter = pick(random, ",|,|,|;|\t");
    boolean quoteAll = random.nextInt(4) == 0;
    StringBuilder text = new StringBuilder(pick(random, "||Report" + newline + newline) + "id");
    IntStream.range(0, kinds.size()).forEach(i -> text.append(delimiter).append('c').append(i));
    for (int row = 0; row < rows.size(); row++) {
      text.append(newline.repeat(random.nextInt(30) == 0 ? 2 : 1)).append(row);
      for (String value : rows.get(row)) {
        text.append(delimiter);
        if (value != null) {
          boolean quoted = quoteAll || !value.matches("[^\"\r\n" + delimiter + "]+");
          text.append(quoted ? '"' + value.replace("\"", "\"\"") + '"' : value);
        }
      }
    }
    return text.toString();
  }

  private String json(String newline) {
    String gap = pick(random, "| |" + newline + "  ");
    StringJoiner text =
        random.nextInt(3) == 0
            ? new StringJoiner("," + gap, "[" + gap, "]")
            : new StringJoiner(newline);
    for (int row = 0; row < rows.size(); row++) {
      List<String> members = new ArrayList<>();
      for (int i = 0; i < kinds.size(); i++) {
        String value = rows.get(row)[i];
        if (value != null || random.nextBoolean()) {
          members.add("," + gap + "\"c" + i + "\":" + jsonValue(kinds.get(i), value));
        }
      }
      Collections.rotate(members, random.nextInt(10) / 9);
      text.add("{" + gap + "\"id\": " + row + String.join("", members) + "}");
    }
    return text.toString();
  }

  private String jsonValue(Kind kind, @Nullable String value) {
    if (value == null) {
      return "null";
    }
    boolean bare =
        kind.bare()
            && value.matches("-?\\d[-\\d.eE]*|true|false|NaN|[\\[{].*")
            && random.nextInt(300) > 0;
    String escaped = new String(JsonStringEncoder.getInstance().quoteAsString(value));
    return bare ? value : '"' + escaped.replace("😀", "\\ud83d\\ude00") + '"';
  }

  private static String date(Random random) {
    return LocalDate.ofEpochDay(random.nextInt(-200_000, 200_000)).toString();
  }

  private static String timestamp(Random random) {
    return date(random)
        + pick(random, " |T")
        + pick(random, "00:00:00|23:59:59|08:15:30")
        + pick(random, "||.5|.999999");
  }

  private static String pick(Random random, String alternatives) {
    String[] all = alternatives.split("\\|", -1);
    return all[random.nextInt(all.length)];
  }
}
