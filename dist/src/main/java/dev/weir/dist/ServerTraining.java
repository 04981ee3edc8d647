package dev.weir.dist;

import dev.weir.e2e.cluster.process.Command;
import java.nio.file.Path;
import java.util.Map;

/** The data plane's training: the server starts each of its parts, uses them and ends. */
public final class ServerTraining {
  private static final String WORK = StartupCacheLayer.WORK;
  private static final String TLS = WORK + "/tls";

  private ServerTraining() {}

  /**
   * The run, of which nothing is left from an earlier one.
   *
   * @param minio an object store's program, of this machine
   * @param option of the JVM
   */
  public static Command of(UnpackedImage image, Path minio, String option) {
    Command.of("rm", "-rf", image.file(WORK).toString()).run("delete what was trained before");
    image.writable(WORK);
    image.writable(TLS);
    TrainingTls.write(image.file(TLS));
    return image.program(
        minio,
        Map.of(
            "JDK_JAVA_OPTIONS",
            option + https(),
            "WEIR_DATA",
            "/" + WORK + "/data",
            "WEIR_FLIGHT_PORT",
            "0",
            "WEIR_TRAINING",
            "true",
            "WEIR_TRAINING_BUCKET",
            UnpackedImage.BUCKET,
            "WEIR_TRAINING_TLS",
            "/" + TLS));
  }

  /** What a pod of meta or web sets: the laptop's process has no HTTPS. */
  private static String https() {
    return " -Dquarkus.tls.key-store.pem.0.cert=/%1$s/tls.crt".formatted(TLS)
        + " -Dquarkus.tls.key-store.pem.0.key=/%1$s/tls.key".formatted(TLS)
        + " -Dquarkus.http.ssl-port=7443";
  }
}
