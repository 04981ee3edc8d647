package dev.weir.datadir;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The PID and ports of the server that runs on a data directory.
 *
 * @param pid the ID of the standalone server process
 * @param httpPort the port of the web UI, REST and Iceberg REST
 * @param flightPort the Flight SQL port
 * @param startedEpochMillis the time at which the server started
 * @param flightUrls the URL of each Flight SQL port; null in the record of an earlier release
 * @param postgresUrl the URL of the PostgreSQL protocol; null if it is not served
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ProcessRecord(
    long pid,
    int httpPort,
    int flightPort,
    long startedEpochMillis,
    @Nullable List<String> flightUrls,
    @Nullable String postgresUrl) {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  /** Returns the base URL of the HTTP server, without a trailing slash. */
  public String url() {
    return "http://127.0.0.1:" + httpPort;
  }

  /** Returns the Flight SQL URLs, for display. */
  public String describeFlight() {
    return flightUrls == null ? "grpc://127.0.0.1:" + flightPort : String.join(" ", flightUrls);
  }

  /** Returns the URL of the PostgreSQL protocol, or the reason that there is none, for display. */
  public String describePostgres() {
    return postgresUrl != null
        ? postgresUrl
        : "not served, because its port is taken; free the port or choose another with --port";
  }

  /** Returns whether a process with this PID is running. */
  public boolean isAlive() {
    return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
  }

  /** Reads the record of the server on {@code folder}. Empty if no server is running. */
  public static Optional<ProcessRecord> read(DataDirectory folder) {
    try {
      if (!Files.exists(folder.processFile())) {
        return Optional.empty();
      }
      return Optional.of(JSON.readValue(folder.processFile().toFile(), ProcessRecord.class))
          .filter(ProcessRecord::isAlive);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + folder.processFile(), e);
    }
  }

  /** Writes the record. The caller must hold the data directory lock. */
  public void write(DataDirectory folder) {
    UncheckedIo.run(
        () ->
            DataDirectory.writeAtomically(
                folder.processFile(), JSON.writeValueAsString(this) + "\n", "rw-r--r--"));
  }

  /** Deletes the record. The caller must hold the data directory lock. */
  public static void remove(DataDirectory folder) {
    UncheckedIo.run(() -> Files.deleteIfExists(folder.processFile()));
  }
}
