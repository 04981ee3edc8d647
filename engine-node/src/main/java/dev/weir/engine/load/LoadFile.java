package dev.weir.engine.load;

import dev.weir.contracts.error.WeirException;
import java.nio.file.Path;
import java.sql.SQLException;

/**
 * A file of a load.
 *
 * @param name as its sender calls it; indicates the format when the options do not
 * @param label starts each message about it; empty for the only file of a load
 */
record LoadFile(Path path, String name, String label) {

  static LoadFile of(Path path, String name, boolean several) {
    return new LoadFile(path, name, several ? name + ": " : "");
  }

  /** Work on the file. */
  @FunctionalInterface
  interface Step<T> {
    T run() throws SQLException, InterruptedException;
  }

  /** Runs a step so that its failure names the file. */
  <T> T attempt(Step<T> step) throws InterruptedException {
    try {
      return step.run();
    } catch (SQLException failure) {
      throw labelled(FileSource.unreadable(path, failure));
    } catch (WeirException failure) {
      throw labelled(failure);
    }
  }

  WeirException labelled(WeirException failure) {
    return label.isEmpty()
        ? failure
        : new WeirException(failure.code(), label + failure.getMessage(), failure.hint(), failure);
  }
}
