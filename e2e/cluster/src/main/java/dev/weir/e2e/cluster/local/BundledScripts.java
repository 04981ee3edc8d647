package dev.weir.e2e.cluster.local;

import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.files.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the scripts and manifests bundled as resources of this package. */
final class BundledScripts {
  private BundledScripts() {}

  static String read(String name) {
    return BundledResources.text(BundledScripts.class, name);
  }

  /** Extracts a script to a directory so that bash can run it. */
  static Path unpack(String name, Path folder) {
    return UncheckedIo.call(() -> Files.writeString(folder.resolve(name), read(name)));
  }
}
