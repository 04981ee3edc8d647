package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.DeletePrincipalRequest;
import dev.weir.contracts.meta.v1.ListTokensRequest;
import dev.weir.contracts.meta.v1.RevokeTokenRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a restart restores the data directory owner's access, however the administrator's
 * token was lost.
 */
class AdminAccessIT {
  @TempDir Path folder;

  enum Loss {
    TOKEN_REVOKED {
      @Override
      void happen(TestingLocal weir) {
        var meta = weir.node().meta();
        meta.listTokens(ListTokensRequest.newBuilder().setTenant("default").build())
            .getTokensList()
            .forEach(
                token ->
                    meta.revokeToken(
                        RevokeTokenRequest.newBuilder()
                            .setTenant("default")
                            .setTokenId(token.getTokenId())
                            .build()));
      }
    },
    USER_DROPPED {
      @Override
      void happen(TestingLocal weir) {
        weir.run("CREATE USER deputy ADMIN");
        weir.node()
            .meta()
            .deletePrincipal(
                DeletePrincipalRequest.newBuilder().setTenant("default").setName("admin").build());
      }
    },
    FILE_DELETED {
      @Override
      void happen(TestingLocal weir) throws Exception {
        Files.delete(weir.node().folder().root().resolve("admin.token"));
      }
    };

    abstract void happen(TestingLocal weir) throws Exception;
  }

  @ParameterizedTest
  @EnumSource(Loss.class)
  void shouldRestoreAccessForTheOwnerOfTheDataDirectory(Loss loss) throws Exception {
    // Given
    String before;
    try (TestingLocal weir = new TestingLocal(folder)) {
      before = weir.node().adminToken();
      loss.happen(weir);
    }

    // When
    try (TestingLocal weir = new TestingLocal(folder)) {
      // Then
      String now = weir.node().adminToken();
      Caller owner = weir.node().authenticator().authenticate(now);
      assertThat(owner.admin()).isTrue();
      assertThat(owner.principal()).isEqualTo("admin");
      assertThat(now).isNotEqualTo(before);
      assertThat(weir.node().folder().adminToken()).contains(now);
      if (loss != Loss.FILE_DELETED) {
        assertThatThrownBy(() -> weir.node().authenticator().authenticate(before))
            .hasMessageContaining("revoked");
      }
    }
  }

  @Test
  void shouldKeepAValidToken() throws Exception {
    String before;
    try (TestingLocal weir = new TestingLocal(folder)) {
      before = weir.node().adminToken();
    }
    try (TestingLocal weir = new TestingLocal(folder)) {
      assertThat(weir.node().adminToken()).isEqualTo(before);
      assertThat(
              weir.node()
                  .meta()
                  .listTokens(ListTokensRequest.newBuilder().setTenant("default").build())
                  .getTokensList())
          .hasSize(1);
    }
  }
}
