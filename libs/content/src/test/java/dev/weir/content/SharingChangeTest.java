package dev.weir.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.database.content.Sharing;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharingChangeTest {
  @Test
  void shouldNameTheRecipientsWhoseAccessChanges() {
    Sharing.Grant unchanged = new Sharing.Grant(false, "finance", false);
    Sharing before =
        new Sharing(
            Sharing.Audience.PRIVATE,
            List.of(
                unchanged,
                new Sharing.Grant(true, "author", false),
                new Sharing.Grant(false, "sales", true)));
    Sharing after =
        new Sharing(
            Sharing.Audience.EVERYONE, List.of(unchanged, new Sharing.Grant(true, "author", true)));

    assertThat(SharingChange.describe("Dashboard default/a", before, after))
        .isEqualTo(
            "Dashboard default/a: visible to everyone, user author can edit, role sales removed");
  }
}
