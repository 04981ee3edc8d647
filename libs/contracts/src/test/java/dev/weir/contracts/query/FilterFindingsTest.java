package dev.weir.contracts.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.filter.FilterFinding;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class FilterFindingsTest {
  @Test
  void shouldGiveGuestsEveryNoticeWithoutNames() {
    // These two topics fail the query instead of giving a notice.
    var questions = EnumSet.of(FilterFinding.Topic.SEVERAL_ROLES, FilterFinding.Topic.UNKNOWN_ROLE);
    for (FilterFinding.Topic topic : EnumSet.complementOf(questions)) {
      FilterFindings findings =
          new FilterFindings(
              List.of(new FilterFinding("filter f", "hr.salaries", topic, List.of("fired"))));

      List<String> notices = findings.noticesFor(true);

      assertThat(notices).hasSameSizeAs(findings.notices());
      assertThat(notices.toString()).doesNotContain("salaries", "fired");
    }
  }
}
