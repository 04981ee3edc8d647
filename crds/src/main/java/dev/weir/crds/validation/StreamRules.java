package dev.weir.crds.validation;

import dev.weir.crds.stream.KafkaSource;
import dev.weir.crds.stream.Stream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The rules for a Stream that its schema cannot express. */
final class StreamRules {
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");
  private static final Pattern ADDRESS =
      Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]*|\\[[0-9a-fA-F:.]+]):[0-9]{1,5}");

  private StreamRules() {}

  static List<Problem> check(Stream stream) {
    List<Problem> problems = new ArrayList<>();
    if (!NAME.matcher(stream.getMetadata().getName()).matches()) {
      problems.add(
          Problem.of(
              "metadata.name", "a Stream's name has at most 63 characters and no period", null));
    }
    KafkaSource kafka = stream.getSpec().kafka();
    for (int i = 0; kafka != null && i < kafka.bootstrapServers().size(); i++) {
      if (!ADDRESS.matcher(kafka.bootstrapServers().get(i)).matches()) {
        // The value is not quoted, because a URL may contain a password.
        problems.add(
            Problem.of(
                ResourcePaths.item("spec.kafka.bootstrapServers", i),
                "the address is not host:port",
                null));
      }
    }
    return problems;
  }
}
