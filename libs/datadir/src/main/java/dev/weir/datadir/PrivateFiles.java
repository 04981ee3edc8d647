package dev.weir.datadir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Closes files to other OS accounts. A private directory protects everything below it. */
public final class PrivateFiles {
  private static final Set<PosixFilePermission> OWNER =
      PosixFilePermissions.fromString("rwx------");

  private PrivateFiles() {}

  /**
   * Removes the permissions of the group and of others from a file or directory, if it exists.
   *
   * @return false if they remain, because another account owns it or its file system has fixed
   *     permissions
   */
  public static boolean restrict(Path path) {
    try {
      Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
      if (permissions.retainAll(OWNER)) {
        Files.setPosixFilePermissions(path, permissions);
      }
      return OWNER.containsAll(Files.getPosixFilePermissions(path));
    } catch (IOException e) {
      return Files.notExists(path);
    }
  }
}
