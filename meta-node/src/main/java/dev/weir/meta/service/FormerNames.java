package dev.weir.meta.service;

import dev.weir.meta.raft.ConditionalWrite;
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

  /** Returns the generation for the next user or role with the name that {@code key} identifies. */
  static int nextGeneration(StateView view, byte[] key) {
    Versioned<byte[]> former = view.find(key);
    return former == null
        ? 1
        : RecordParser.parse(former.value(), FormerNameRecord.parser()).getGeneration() + 1;
  }

  /** Returns the next generation of every name under the prefix. */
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
   * Records removed role members that are not users. Otherwise a report would treat their addresses
   * as external recipients, which receive the rows of the report's author.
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
