package dev.weir.engine.load;

import dev.weir.contracts.files.ObjectReference;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.sql.SqlText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads column values from Hive-style directory names, such as {@code year=2024/}. */
final class PartitionValues {
  private static final Pattern DIRECTORY = Pattern.compile("([^=]+)=(.*)");
  private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,17}");

  /** The directory value that Hive, Spark and Arrow write for NULL. */
  private static final String NULL = "__HIVE_DEFAULT_PARTITION__";

  private PartitionValues() {}

  /** The value that a directory gives to all rows of the files below it. */
  record Value(String column, @Nullable String text) {
    /** Returns the column name in lower case. */
    String key() {
      return column.toLowerCase(Locale.ROOT);
    }

    /** Returns the value as a source column, which is checked like a value in a text file. */
    MappedSource.Column toColumn() {
      String literal = "CAST(" + (text == null ? "NULL" : SqlText.string(text)) + " AS VARCHAR)";
      return new MappedSource.Column(literal, "VARCHAR", literal);
    }
  }

  /** Returns the values in a file's path. If a column occurs twice, the inner directory applies. */
  static List<Value> of(LoadFile file) {
    String name = file.name();
    Optional<ObjectReference> object = ObjectReference.find(name);
    if (object.isPresent() && file.label().isEmpty()) {
      // A load of one named object has only that object's columns.
      return List.of();
    }
    List<String> names = List.of(object.map(ObjectReference::key).orElse(name).split("/", -1));
    List<Value> values = new ArrayList<>();
    for (String directory : names.subList(0, names.size() - 1)) {
      Matcher parts = DIRECTORY.matcher(directory);
      if (parts.matches()) {
        String text = decode(parts.group(2));
        Value value =
            new Value(decode(parts.group(1)), text.isEmpty() || text.equals(NULL) ? null : text);
        values.removeIf(outer -> outer.key().equals(value.key()));
        values.add(value);
      }
    }
    return values;
  }

  /** Returns the type of a new column. Numbers with leading zeros remain strings. */
  static String inferType(Collection<Value> values) {
    List<String> texts = values.stream().map(Value::text).filter(Objects::nonNull).toList();
    if (texts.isEmpty()) {
      return "VARCHAR";
    }
    if (texts.stream().allMatch(INTEGER.asMatchPredicate())) {
      return "BIGINT";
    }
    return texts.stream().allMatch(PartitionValues::isDate) ? "DATE" : "VARCHAR";
  }

  private static boolean isDate(String text) {
    try {
      return LocalDate.parse(text).toString().equals(text);
    } catch (DateTimeParseException other) {
      return false;
    }
  }

  /** Decodes percent escapes. A plus sign is literal, and so is a name that is not escaped. */
  private static String decode(String text) {
    try {
      String decoded = URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
      return decoded.indexOf('\uFFFD') < 0 ? decoded : text;
    } catch (IllegalArgumentException unescaped) {
      return text;
    }
  }
}
