package dev.weir.e2e.standalone;

import dev.weir.build.HostCommand;
import dev.weir.datadir.DataDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures a running server from the outside. Requires Linux. */
final class SoakProbe {
  private static final double MIB = 1 << 20;

  private final RunningWeir weir;
  private final DataDirectory data;
  private final long pid;
  private int histograms;

  SoakProbe(RunningWeir weir) {
    this.weir = weir;
    this.data = DataDirectory.at(weir.data());
    this.pid = weir.process().pid();
  }

  /** Forces a full collection, and saves the class histogram beside the server's log. */
  double liveHeapMib() throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String histogram =
        HostCommand.of(jcmd, Long.toString(pid), "GC.class_histogram").run("measure the heap");
    Files.writeString(data.logs().resolve("heap-%02d.txt".formatted(++histograms)), histogram);
    // Three of four full collections leave dead space in place, as filler objects.
    long filler =
        histogram
            .lines()
            .filter(line -> line.contains("jdk.internal.vm.Filler"))
            .mapToLong(line -> number(" *\\d+: +\\d+", line))
            .sum();
    return (number("Total +\\d+", histogram) - filler) / MIB;
  }

  double residentMib() throws IOException {
    return number("VmRSS:", Files.readString(proc("status"))) * 1024 / MIB;
  }

  double threads() throws IOException {
    return number("Threads:", Files.readString(proc("status")));
  }

  /** Includes sockets. */
  double openFiles() throws IOException {
    try (Stream<Path> descriptors = Files.list(proc("fd"))) {
      return descriptors.count();
    }
  }

  double metaMib() {
    return files(data.meta().toFile()).mapToLong(File::length).sum() / MIB;
  }

  double databaseMib() {
    return files(data.database().toFile()).mapToLong(File::length).sum() / MIB;
  }

  /** Counts the snapshots of the streamed tables. */
  double untaggedSnapshots() {
    return SoakWorkload.TABLES.stream()
        .map(table -> SoakWorkload.NAMESPACE + "." + table)
        .mapToInt(this::untaggedSnapshots)
        .sum();
  }

  private int untaggedSnapshots(String table) {
    Set<Object> tagged = new HashSet<>();
    weir.api().rows("SHOW TAGS FROM " + table).forEach(tag -> tagged.add(tag.get(1)));
    return weir.api().rows("SHOW SNAPSHOTS FROM " + table).size() - tagged.size();
  }

  /** Counts the Iceberg metadata files, manifest lists and manifests of all tables and views. */
  double metadataFiles() {
    return files(data.objects().toFile())
        .filter(file -> file.getParentFile().getName().equals("metadata"))
        .count();
  }

  Duration cpuTime() {
    return ProcessHandle.of(pid).orElseThrow().info().totalCpuDuration().orElseThrow();
  }

  private Path proc(String name) {
    return Path.of("/proc", Long.toString(pid), name);
  }

  private static long number(String label, String text) {
    Pattern line = Pattern.compile("(?m)^" + label + "\\s+(\\d+)");
    return Long.parseLong(line.matcher(text).results().findFirst().orElseThrow().group(1));
  }

  /** Unlike {@link Files#walk}, tolerates files that the server deletes meanwhile. */
  private static Stream<File> files(File root) {
    File[] children = root.listFiles();
    return children == null ? Stream.of(root) : Stream.of(children).flatMap(SoakProbe::files);
  }
}
