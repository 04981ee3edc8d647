package dev.weir.cli;

import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FileOption.Tool;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Adds a CLI option for each {@link FileOption}, so that the CLI supports the same options as SQL
 * and REST.
 */
final class FileFlags implements IModelTransformer {

  @Override
  public CommandSpec transform(CommandSpec command) {
    for (FileOption option : FileOption.values()) {
      command.addOption(
          OptionSpec.builder(option.name(Tool.COMMAND))
              .type(String.class)
              .paramLabel(option.accepts())
              .description(option.description().replace("%", "%%"))
              .build());
    }
    return command;
  }

  /** Returns the file options specified on the command line. */
  static Map<FileOption, String> of(ParseResult line) {
    Map<FileOption, String> given = new EnumMap<>(FileOption.class);
    for (FileOption option : FileOption.values()) {
      String value = line.matchedOptionValue(option.name(Tool.COMMAND), null);
      if (value != null) {
        given.put(option, value);
      }
    }
    return given;
  }
}
