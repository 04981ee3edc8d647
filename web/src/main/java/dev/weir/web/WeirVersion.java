package dev.weir.web;

import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.files.UncheckedIo;
import java.io.StringReader;
import java.util.Properties;

/** The Weir version of this build. */
public final class WeirVersion {
  /** The Maven project version, for example {@code 0.2.0}. */
  public static final String CURRENT = load();

  private WeirVersion() {}

  private static String load() {
    String text = BundledResources.text(WeirVersion.class, "version.properties");
    Properties properties = new Properties();
    UncheckedIo.run(() -> properties.load(new StringReader(text)));
    return properties.getProperty("version");
  }
}
