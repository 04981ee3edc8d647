package dev.weir.e2e.standalone.simulation;

import java.util.Set;

/**
 * The settings of a run, which the system properties {@code weir.simulation.*} override.
 *
 * @param without the names of the operations, families and restarts to leave out
 */
record SimulationConfig(
    long firstSeed, int seeds, int steps, int threads, boolean shrink, Set<String> without) {
  private static final String PREFIX = "weir.simulation.";

  static SimulationConfig fromSystemProperties(long firstSeed, int seeds, int steps) {
    return new SimulationConfig(
        Long.parseLong(property("seed", firstSeed)),
        Integer.parseInt(property("count", seeds)),
        Integer.parseInt(property("steps", steps)),
        Integer.parseInt(property("threads", 6)),
        Boolean.parseBoolean(property("shrink", true)),
        Set.of(property("without", "").split(",")));
  }

  private static String property(String name, Object fallback) {
    return System.getProperty(PREFIX + name, fallback.toString());
  }
}
