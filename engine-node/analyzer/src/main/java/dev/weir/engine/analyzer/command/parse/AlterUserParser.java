package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Parses {@code ALTER USER}, which sets and removes user attributes. Stateless. */
final class AlterUserParser {
  private AlterUserParser() {}

  static Command parse(TokenCursor reader) {
    reader.expect("ALTER");
    reader.expect("USER");
    String user = reader.name("the name of a user");
    if (reader.accept("UNSET", "ALL", "ATTRIBUTES")) {
      return new AccessCommand.AlterUser(user, Map.of(), true);
    }
    boolean set = reader.accept("SET", "ATTRIBUTES");
    if (!set && !reader.accept("UNSET", "ATTRIBUTES")) {
      throw CommandParser.notSupported(
          reader,
          reader.peek(),
          "ALTER USER changes only attributes",
          "Write SET ATTRIBUTES (region = 'EU', stores = ('1', '2')), UNSET ATTRIBUTES (region) or UNSET ALL ATTRIBUTES.");
    }
    Map<String, List<String>> attributes = new TreeMap<>();
    reader.expect('(');
    do {
      Token start = reader.peek();
      String name = reader.name("the name of an attribute").toLowerCase(Locale.ROOT);
      if (attributes.put(name, set ? values(reader) : List.of()) != null) {
        throw reader.error(
            start,
            "the attribute " + name + " is listed twice",
            "Write several values as ('a', 'b').");
      }
    } while (reader.accept(','));
    reader.expect(')');
    return new AccessCommand.AlterUser(user, attributes, false);
  }

  private static List<String> values(TokenCursor reader) {
    reader.expect('=');
    if (!reader.accept('(')) {
      return List.of(reader.string("a string, or a list of strings in parentheses"));
    }
    List<String> values = new ArrayList<>();
    do {
      values.add(reader.string("a string"));
    } while (reader.accept(','));
    reader.expect(')');
    return values;
  }
}
