package dev.weir.meta;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Manages a node's ID in the Raft group. The ID is generated once per disk and stored on that disk.
 *
 * <p>A pod that restarts with its disk is therefore the same member. A pod that lost its disk is a
 * new member, which has no vote until the group adds it. If it kept its ID, it could vote with an
 * empty log and help elect a leader that lacks acknowledged writes.
 */
public final class MemberId {
  private static final String FILE = "member";
  private static final int RANDOM_BYTES = 4;
  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,200}");

  private MemberId() {}

  /**
   * Returns the ID stored in {@code folder}, generating and storing one if there is none.
   *
   * @param folder the node's data directory; created if it is missing
   * @param name the node's name, used as the prefix of a new ID
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static String of(Path folder, String name) {
    Path file = folder.resolve(FILE);
    try {
      Files.createDirectories(folder);
      if (Files.exists(file)) {
        return checked(file, Files.readString(file).strip());
      }
      byte[] random = new byte[RANDOM_BYTES];
      new SecureRandom().nextBytes(random);
      String id = name + "-" + HexFormat.of().formatHex(random);
      Path written = Files.createTempFile(folder, FILE, ".tmp");
      Files.write(written, id.getBytes(StandardCharsets.UTF_8), StandardOpenOption.SYNC);
      Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
      return id;
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.DATA_FOLDER_UNUSABLE,
          "cannot read or store the member ID in " + folder + ": " + e.getMessage(),
          "Check that the meta node's data directory is readable and writable.",
          e);
    }
  }

  private static String checked(Path file, String id) {
    if (!FORM.matcher(id).matches()) {
      throw new WeirException(
          ErrorCode.DATA_FOLDER_UNUSABLE,
          file + " does not contain a valid member ID",
          "Write this node's Raft member ID back into the file named 'member', or give the node an "
              + "empty disk.");
    }
    return id;
  }
}
