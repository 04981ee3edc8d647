package dev.weir.crds.validation;

import dev.weir.crds.Patterns;
import dev.weir.crds.user.ServiceUser;
import dev.weir.crds.user.ServiceUserSpec;
import dev.weir.crds.user.TokenPolicy;
import java.time.Duration;
import java.util.List;

/** The rules of a ServiceUser that involve defaults or durations. */
final class ServiceUserRules {
  private static final Duration PERIOD_MIN = Duration.ofMinutes(1);

  private ServiceUserRules() {}

  static List<Problem> check(ServiceUser user) {
    if (user.userNameOrDefault().length() > ServiceUserSpec.USER_NAME_MAX
        || user.secretNameOrDefault().length() > Patterns.OBJECT_NAME_MAX) {
      return List.of(
          Problem.of(
              "metadata.name",
              "is too long to name the user and its Secret",
              "set spec.userName and spec.secretName"));
    }
    TokenPolicy policy = user.getSpec().rotationOrDefault();
    Duration every = policy.parseEvery().orElse(null);
    if (every != null && every.compareTo(PERIOD_MIN) < 0) {
      return List.of(
          Problem.of(
              "spec.rotation.every", "must be at least 1m", "omit it to rotate only on demand"));
    }
    return every != null && policy.parseOverlap().compareTo(every) >= 0
        ? List.of(
            Problem.of("spec.rotation.overlap", "must be shorter than spec.rotation.every", null))
        : List.of();
  }
}
