package dev.weir.e2e.acceptance;

import dev.weir.e2e.cluster.process.HostCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A static npm registry that pods can reach, populated with the host's npm.
 *
 * @param folder the directory that is served
 * @param address the registry URL
 */
record NpmMirror(Path folder, URI address) {

  /** Adds one version of a package and returns the path of its archive. */
  Path add(String name, String version) throws IOException {
    String desired = name + "@" + version;
    HostCommand.of("npm", "pack", "--silent", desired, "--pack-destination", folder.toString())
        .run("fetch npm package " + desired);
    String integrity =
        HostCommand.of("npm", "view", "--silent", desired, "dist.integrity")
            .run("read the package's integrity hash")
            .strip();
    String archive = name + "-" + version + ".tgz";
    Files.writeString(
        Files.createDirectories(folder.resolve(name)).resolve(version),
        "{\"dist\":{\"tarball\":\"%s\",\"integrity\":\"%s\"}}"
            .formatted(address.resolve(archive), integrity));
    return folder.resolve(archive);
  }
}
