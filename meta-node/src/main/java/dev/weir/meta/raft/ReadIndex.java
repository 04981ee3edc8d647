package dev.weir.meta.raft;

import dev.weir.meta.state.v1.NodeReport;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Computes the read index: the log entry that must be applied for a read to see every write
 * acknowledged before the read began (section 6.4 of Ongaro's dissertation "Consensus: Bridging
 * Theory and Practice").
 *
 * <p>If a majority reports the leader's term, no leader of a later term had been elected when the
 * first of them was polled, because it would have needed a vote from that majority. The leader has
 * therefore applied every write acknowledged by then. During a membership change, a majority of
 * both the old and the new members is required.
 */
final class ReadIndex {
  private ReadIndex() {}

  /**
   * Returns the read index.
   *
   * @param reports reports by node ID, all produced after the read began
   * @return empty if the reports do not confirm a leader
   */
  static OptionalLong of(Map<String, NodeReport> reports) {
    Optional<NodeReport> leader = leader(reports);
    return leader.isPresent()
        ? OptionalLong.of(leader.get().getAppliedIndex())
        : OptionalLong.empty();
  }

  /** Returns the report of the leader that a majority confirms. */
  static Optional<NodeReport> leader(Map<String, NodeReport> reports) {
    return reports.values().stream()
        .filter(NodeReport::getLeads)
        .filter(leader -> hasMajority(leader, leader.getMembersList(), reports))
        .filter(
            leader ->
                leader.getEarlierMembersCount() == 0
                    || hasMajority(leader, leader.getEarlierMembersList(), reports))
        .findFirst();
  }

  private static boolean hasMajority(
      NodeReport leader, Collection<String> members, Map<String, NodeReport> reports) {
    long inTerm =
        members.stream()
            .map(reports::get)
            .filter(report -> report != null && report.getTerm() == leader.getTerm())
            .count();
    return inTerm > members.size() / 2;
  }
}
