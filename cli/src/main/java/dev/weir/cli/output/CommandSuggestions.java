package dev.weir.cli.output;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Adapts commands suggested in messages so that they can be run as printed. Messages always write
 * them as {@code ./weir up}; this class substitutes the launcher name that the user typed and adds
 * the options that select the same server as the current command.
 */
public final class CommandSuggestions {
  private static final Pattern COMMAND = Pattern.compile("\\./weir(?<words>(?: [a-z]+)*)");
  private static final List<String> TARGET_OPTIONS = List.of("--data", "--url", "--port");
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

  private CommandSuggestions() {}

  /** Returns the text with its suggested commands adapted to the invocation {@code command}. */
  public static String adapt(String text, CommandLine command) {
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
    for (String option : TARGET_OPTIONS) {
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
