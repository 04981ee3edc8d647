package dev.weir.contracts.files;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs I/O whose failure the caller cannot handle, and throws {@link UncheckedIOException}. */
public final class UncheckedIo {
  private UncheckedIo() {}

  /** An I/O operation with a result. */
  @FunctionalInterface
  public interface Call<T> {
    T call() throws IOException;
  }

  /** An I/O operation without a result. */
  @FunctionalInterface
  public interface Action {
    void run() throws IOException;
  }

  public static <T> T call(Call<T> call) {
    try {
      return call.call();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void run(Action action) {
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
