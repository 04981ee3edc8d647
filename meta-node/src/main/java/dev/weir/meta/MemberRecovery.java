package dev.weir.meta;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.meta.raft.LogRebuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a member's disk for the recovery of a group that has lost its majority.
 *
 * <p>Every member sets its data directory aside and gets a new ID, so the old group cannot form
 * again. The survivor carries its state over and bootstraps the new group; the others start empty
 * and wait to be added. Each disk takes part once per attempt, and an interrupted call can be
 * repeated.
 */
public final class MemberRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(MemberRecovery.class);
  private static final Pattern REQUEST = Pattern.compile("(?<attempt>[0-9]+) (?<survivor>\\S+)");

  /** The file that holds the last attempt in which the disk took part. */
  private static final String ATTEMPT = "recovery";

  /** The file that marks the survivor's disk. */
  private static final String FOUNDER = "founder";

  private MemberRecovery() {}

  /**
   * Performs this member's step of a recovery. Call it before {@link MemberId#of}, and only if no
   * member of the old group is running.
   *
   * @param folder the member's data directory, whose parent must be on the same volume
   * @param pod the member's name
   * @param request the number of the attempt and the name of the survivor, separated by a space;
   *     empty if no recovery is in progress
   * @return whether this member bootstraps the new group
   * @throws WeirException DATA_FOLDER_UNUSABLE, INVALID_CONFIGURATION
   */
  public static boolean prepare(Path folder, String pod, String request) {
    if (request.isEmpty()) {
      return false;
    }
    Matcher parts = REQUEST.matcher(request);
    if (!parts.matches()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "the request to recover the meta group is malformed",
          "Request a recovery through spec.meta.recovery of the Warehouse.");
    }
    String attempt = parts.group("attempt");
    try {
      if (!isPrepared(folder, attempt)) {
        replace(folder.toAbsolutePath(), attempt, pod.equals(parts.group("survivor")));
      }
      return Files.exists(folder.resolve(FOUNDER));
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.DATA_FOLDER_UNUSABLE,
          "cannot recover the meta state in " + folder + ": " + e.getMessage(),
          "Check that the volume is writable and has space for three more copies of the state.",
          e);
    }
  }

  private static boolean isPrepared(Path folder, String attempt) throws IOException {
    Path file = folder.resolve(ATTEMPT);
    return Files.exists(file) && Files.readString(file).equals(attempt);
  }

  private static void replace(Path folder, String attempt, boolean survivor) throws IOException {
    Path next = folder.resolveSibling(folder.getFileName() + ".recovering");
    Path former = folder.resolveSibling(folder.getFileName() + ".before-" + attempt);
    if (!isPrepared(next, attempt)) {
      FileTrees.delete(next);
      Files.createDirectories(next);
      if (survivor && Files.exists(folder) && LogRebuilder.rebuild(folder, next)) {
        Files.createFile(next.resolve(FOUNDER));
      }
      // Written last, because it marks the directory as complete.
      FileTrees.sync(next);
      Files.writeString(
          next.resolve(ATTEMPT), attempt, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      FileTrees.sync(next);
    }
    if (Files.exists(folder)) {
      Files.move(folder, former, StandardCopyOption.ATOMIC_MOVE);
    }
    Files.move(next, folder, StandardCopyOption.ATOMIC_MOVE);
    FileTrees.sync(folder.getParent());
    LOG.warn(
        "left the old meta group for a recovery: survivor={} formerState={}", survivor, former);
  }
}
