package dev.weir.e2e.cluster.image;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A container image: its reference, layers and process configuration. Immutable.
 *
 * @param reference {@code HOST/NAME:TAG}, as used in a pod spec
 * @param layers the layers, from bottom to top
 * @param entrypoint the executable and its arguments; empty if the pod must specify them
 * @param environment the environment variables of the process
 * @param user the {@code UID:GID} of the process
 */
public record Image(
    String reference,
    List<Layer> layers,
    List<String> entrypoint,
    Map<String, String> environment,
    String user) {
  /** A non-root user, as the restricted Pod Security Standard requires. */
  public static final String UNPRIVILEGED = "10001:10001";

  public Image {
    layers = List.copyOf(layers);
    entrypoint = List.copyOf(entrypoint);
    environment = Map.copyOf(environment);
  }

  /** Creates a single-layer image. */
  public static Image of(String reference, Layer layer) {
    return new Image(reference, List.of(layer), List.of(), Map.of(), UNPRIVILEGED);
  }

  /** Returns a new image with an additional top layer. */
  public Image over(String newReference, Layer layer) {
    List<Layer> all = new ArrayList<>(layers);
    all.add(layer);
    return new Image(newReference, all, entrypoint, environment, user);
  }

  /** Returns a copy with a different reference. */
  public Image named(String newReference) {
    return new Image(newReference, layers, entrypoint, environment, user);
  }

  /** Returns a copy with a different entrypoint. */
  public Image startedBy(String... words) {
    return new Image(reference, layers, List.of(words), environment, user);
  }

  /** Returns a copy with an additional environment variable. */
  public Image with(String variable, String value) {
    Map<String, String> all = new LinkedHashMap<>(environment);
    all.put(variable, value);
    return new Image(reference, layers, entrypoint, all, user);
  }
}
