package dev.weir.database.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.database.content.Sharing.Audience;
import dev.weir.database.content.Sharing.Grant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharingTest {
  private static final List<Grant> GRANTS =
      List.of(new Grant(true, Ids.of("bob", 2), true), new Grant(false, "sales", false));

  @Test
  void shouldReadWhatItStores() {
    for (Sharing sharing :
        List.of(
            Sharing.OPEN,
            new Sharing(Audience.PRIVATE, List.of()),
            new Sharing(Audience.PRIVATE, GRANTS),
            new Sharing(Audience.EVERYONE, GRANTS))) {
      assertThat(Sharing.parse(sharing.readersColumn(), sharing.editorsColumn()))
          .isEqualTo(sharing);
    }
  }

  @Test
  void shouldReadTheRolesThatAnEarlierReleaseStored() {
    assertThat(Sharing.parse("a\nb\na", "a"))
        .isEqualTo(
            new Sharing(
                Audience.PRIVATE,
                List.of(new Grant(false, "a", true), new Grant(false, "b", false))));
  }

  @Test
  void shouldNotPassAGrantToANewUserOrARoleOfTheSameName() {
    // Given
    Sharing stored = new Sharing(Audience.PRIVATE, GRANTS);

    // When it is saved again after the user was created anew
    Sharing saved = stored.names().bind(stored, grant -> Ids.of(grant.id(), 3));

    // Then
    assertThat(saved).isEqualTo(stored);
    assertThat(saved.allowsEditing(user(Ids.of("bob", 2), "none"))).isTrue();
    assertThat(saved.allowsReading(user(Ids.of("bob", 3), "none"))).isFalse();
    assertThat(saved.allowsReading(user("sales", Ids.of("bob", 2)))).isFalse();
    assertThat(saved.allowsReading(user("eve", "sales"))).isTrue();
    assertThat(saved.allowsEditing(user("eve", "sales"))).isFalse();
  }

  private static Caller user(String id, String roleId) {
    return TestingCallers.user("default", id, "", roleId);
  }
}
