package dev.weir.storage;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An in-memory file system that really fills up and can be resized while in use. */
public final class TestingDisk implements AutoCloseable {
  private static final int PAGE_BYTES = 4096;
  private static final int RESIZE_ATTEMPTS = 3;

  private final Path folder;

  private TestingDisk(Path folder) {
    this.folder = folder;
  }

  /** Creates {@code folder} and mounts a disk there. Skips the test if mounting is not possible. */
  public static TestingDisk mount(Path folder, long bytes) throws IOException {
    Files.createDirectories(folder);
    assumeTrue(
        run("mount", "-t", "tmpfs", "-o", "size=" + bytes, "none", folder.toString()) == 0,
        "NOT TESTED: mounting a small disk needs Linux and root (run the tests with sudo)");
    return new TestingDisk(folder);
  }

  /** Returns the mount point. */
  public Path folder() {
    return folder;
  }

  /** Resizes the disk so that {@code bytes} are free. */
  public void leaveFree(long bytes) throws IOException {
    var store = Files.getFileStore(folder);
    // The kernel rejects a size below the used space, which a background writer may have increased.
    for (int attempt = 0; attempt < RESIZE_ATTEMPTS; attempt++) {
      long used = store.getTotalSpace() - store.getUnallocatedSpace();
      // A size of 0 would mean no limit.
      long size = Math.max(PAGE_BYTES, used + bytes);
      if (run("mount", "-o", "remount,size=" + size, folder.toString()) == 0) {
        return;
      }
    }
    throw new IOException("the disk cannot be resized to leave " + bytes + " bytes free");
  }

  /** Remounts the disk read-only. */
  public void makeReadOnly() throws IOException {
    if (run("mount", "-o", "remount,ro", folder.toString()) != 0) {
      throw new IOException("the disk cannot be made read-only");
    }
  }

  @Override
  public void close() throws IOException {
    if (run("umount", "--lazy", folder.toString()) != 0) {
      throw new IOException("cannot unmount " + folder);
    }
  }

  private static int run(String... command) throws IOException {
    try {
      return new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return -1;
    } catch (IOException noSuchProgram) {
      return -1;
    }
  }
}
