package dev.weir.contracts.upload;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A load option that a {@link FileOption} has replaced. New input that uses it is refused with its
 * {@link #upgradeStep}, and stored definitions are {@linkplain #migrate migrated} when they are
 * read.
 */
public enum RemovedFileOption {
  MODE(FileOption.ON_CONFLICT),
  REJECTS(FileOption.ON_ERROR),
  KEY_COLUMN(FileOption.GENERATE_KEY);

  private final FileOption successor;

  RemovedFileOption(FileOption successor) {
    this.successor = successor;
  }

  /** Finds an option by its name in any of the syntaxes. */
  public static Optional<RemovedFileOption> find(String name) {
    String plain = FileOption.normalize(name);
    return Stream.of(values())
        .filter(option -> FileOption.normalize(option.name()).equals(plain))
        .findFirst();
  }

  /** Returns the options of a stored definition, with each removed option replaced. */
  public static Map<String, String> migrate(Map<String, String> stored) {
    Map<String, String> options = new LinkedHashMap<>();
    stored.forEach(
        (name, value) ->
            find(name)
                .ifPresentOrElse(
                    old ->
                        options.put(old.successor.name(FileOption.Tool.REST), old.convert(value)),
                    () -> options.put(name, value)));
    return options;
  }

  /** Returns the instruction to replace this option, in the syntax of {@code tool}. */
  public String upgradeStep(String value, FileOption.Tool tool) {
    return "Replace it with " + successor.with(convert(value), tool) + ".";
  }

  private String convert(String value) {
    return this == MODE && value.equalsIgnoreCase("append") ? "error" : value;
  }
}
