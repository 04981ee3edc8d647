package dev.weir.engine.load;

import dev.weir.contracts.error.WeirException;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * One input file of a load.
 *
 * @param name the client's name for the file; determines the format if the options do not
 * @param label the prefix of messages about the file; empty if the load has only one file
 */
record LoadFile(Path path, String name, String label) {

  static LoadFile of(Path path, String name, boolean several) {
    return new LoadFile(path, name, several ? name + ": " : "");
  }

  /** An operation on the file. */
  @FunctionalInterface
  interface Step<T> {
    T run() throws SQLException, InterruptedException;
  }

  /** Runs a step, prefixing any error message with the file's label. */
  <T> T attempt(Step<T> step) throws InterruptedException {
    try {
      return step.run();
    } catch (SQLException failure) {
      throw labeled(FileSource.unreadable(path, failure));
    } catch (WeirException failure) {
      throw labeled(failure);
    }
  }

  WeirException labeled(WeirException failure) {
    return label.isEmpty()
        ? failure
        : new WeirException(failure.code(), label + failure.getMessage(), failure.hint(), failure);
  }
}
