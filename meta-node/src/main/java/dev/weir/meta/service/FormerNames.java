package dev.weir.meta.service;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.FormerNameRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Tracks the names of dropped users and roles, so that a reused name gets a new ID. */
final class FormerNames {
  private static final int NAMES_MAX = 1_000_000;

  private FormerNames() {}

  /**
   * Returns the generation that the next user or role with the name in {@code key} gets. The
   * generation distinguishes successive users or roles of the same name.
   */
  static int nextGeneration(StateView view, byte[] key) {
    Versioned<byte[]> former = view.find(key);
    return former == null
        ? 1
        : RecordParser.parse(former.value(), FormerNameRecord.parser()).getGeneration() + 1;
  }

  /**
   * Maps each former user or role name under the key prefix to the generation that it gets if it is
   * reused.
   */
  static Map<String, Integer> list(StateView view, byte[] prefix) {
    Map<String, Integer> generations = new TreeMap<>();
    for (StateView.Entry entry : view.scan(prefix, new byte[0], NAMES_MAX)) {
      generations.put(
          StateKeys.nameOf(entry.key()),
          RecordParser.parse(entry, FormerNameRecord.parser()).getGeneration() + 1);
    }
    return generations;
  }

  /** Returns the record to store for a dropped user or role. */
  static FormerNameRecord record(int generation) {
    return FormerNameRecord.newBuilder().setGeneration(generation).build();
  }

  /**
   * Records the names of members that were removed from a role but never had a user account.
   * Otherwise a report would treat such an email address as an external recipient, and send it the
   * rows that the report's author may see.
   */
  static void addRemovedMembers(
      StateView view,
      String tenant,
      List<String> before,
      List<String> after,
      ConditionalWrite write) {
    Set<String> remaining = Set.copyOf(after);
    for (String member : before) {
      byte[] key = StateKeys.formerUser(tenant, member);
      if (!remaining.contains(member)
          && view.find(key) == null
          && view.find(StateKeys.principal(tenant, member)) == null) {
        write.requireAbsent(key, WriteConflictException::new).put(key, record(0));
      }
    }
  }
}
