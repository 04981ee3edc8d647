package dev.weir.e2e.acceptance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Upgrades release {@code d04b7dca} to this build with Helm, while clients read and write. The test
 * replaces the shared cluster's operator, and ends with this build's operator installed again.
 */
@Tag("long")
class UpgradeE2E {
  private final OperatedCluster operated = OperatedCluster.shared();
  private final UpgradedStack upgraded = new UpgradedStack(operated);

  @RegisterExtension
  final TestExecutionExceptionHandler diagnostics =
      (context, failure) -> {
        System.out.println(PodDiagnostics.of(operated.client(), UpgradedStack.NAMESPACE));
        throw failure;
      };

  @AfterEach
  void leave() {
    upgraded.delete();
  }

  @Test
  void shouldFailNoRequestAndLoseNoRow() throws Exception {
    // Given the parameter that the upgrade guide recommends for this release
    upgraded.install(EarlierRelease.oldest(operated.binaries()), "?prepareThreshold=0");
    UpgradeLoad load =
        new UpgradeLoad(upgraded.stack().webService(), upgraded.stack().adminToken());

    // When
    try (load) {
      load.awaitProgress();
      upgraded.installThisBuild();
      upgraded.awaitUpgrade();
      load.awaitProgress();
    }

    // Then
    load.assertNothingFailedOrIsLost();
  }
}
