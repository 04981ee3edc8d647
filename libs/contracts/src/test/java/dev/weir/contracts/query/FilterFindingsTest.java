package dev.weir.contracts.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FilterFindingsTest {
  @Test
  void shouldGiveGuestsEveryNoticeWithoutNames() {
    for (FilterFinding.Topic topic : FilterFinding.Topic.values()) {
      FilterFindings findings =
          new FilterFindings(
              List.of(new FilterFinding("filter f", "hr.salaries", topic, List.of("fired"))));

      List<String> notices = findings.noticesFor(true);

      assertThat(notices).hasSameSizeAs(findings.notices());
      assertThat(notices.toString()).doesNotContain("salaries", "fired");
    }
  }
}
