package dev.weir.cli;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Commands that a text tells the user to type. Every text of the project writes them as {@code
 * ./weir up}; what is printed has the launcher's name as this user typed it, and the options that
 * lead to the same Weir as the command that prints it.
 */
final class Suggestions {
  private static final Pattern COMMAND = Pattern.compile("\\./weir(?<words>(?: [a-z]+)*)");
  private static final List<String> PLACE = List.of("--data", "--url", "--port");
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

  private Suggestions() {}

  /** The text with commands that work after {@code command}, which has run or is running. */
  static String adapt(String text, CommandLine command) {
    return COMMAND
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(typed(found.group("words"), command)));
  }

  private static String typed(String words, CommandLine command) {
    StringBuilder typed = new StringBuilder(launcher());
    CommandLine suggested = command.getCommandSpec().root().commandLine();
    String rest = words;
    while (!rest.isEmpty()) {
      String word = rest.substring(1).split(" ", 2)[0];
      if (!suggested.getSubcommands().containsKey(word)) {
        break;
      }
      suggested = suggested.getSubcommands().get(word);
      typed.append(' ').append(word);
      rest = rest.substring(1 + word.length());
    }
    ParseResult given = command.getParseResult();
    for (String option : PLACE) {
      if (given != null
          && given.hasMatchedOption(option)
          && suggested.getCommandSpec().findOption(option) != null) {
        typed.append(' ').append(option).append(' ');
        typed.append(quoted(given.matchedOption(option).originalStringValues().getLast()));
      }
    }
    return typed + rest;
  }

  private static String launcher() {
    String plugin = KubectlPlugin.command();
    return plugin != null ? plugin : quoted(System.getProperty("weir.launcher", "./weir"));
  }

  private static String quoted(String value) {
    return PLAIN.matcher(value).matches() ? value : "'" + value.replace("'", "'\\''") + "'";
  }
}
