package dev.weir.meta.service;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.Keys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.FormerNameRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The names of dropped users and roles, from which the next holder of a name gets its id. */
final class FormerNames {
  private static final int NAMES_MAX = 1_000_000;

  private FormerNames() {}

  /** The generation of the next holder of the name with this key. */
  static int nextGeneration(StateView view, byte[] key) {
    Versioned<byte[]> former = view.find(key);
    return former == null
        ? 1
        : Records.parse(former.value(), FormerNameRecord.parser()).getGeneration() + 1;
  }

  /** The next generation of every name below the prefix. */
  static Map<String, Integer> list(StateView view, byte[] prefix) {
    Map<String, Integer> generations = new TreeMap<>();
    for (StateView.Entry entry : view.scan(prefix, new byte[0], NAMES_MAX)) {
      generations.put(
          Keys.nameOf(entry.key()),
          Records.parse(entry, FormerNameRecord.parser()).getGeneration() + 1);
    }
    return generations;
  }

  /** The record of a name whose holder is dropped. */
  static FormerNameRecord record(int generation) {
    return FormerNameRecord.newBuilder().setGeneration(generation).build();
  }

  /**
   * Records the members that leave a role without being users. A report must not mistake their
   * addresses for external ones, which receive the rows of its author.
   */
  static void addRemovedMembers(
      StateView view,
      String tenant,
      List<String> before,
      List<String> after,
      ConditionalWrite write) {
    Set<String> remaining = Set.copyOf(after);
    for (String member : before) {
      byte[] key = Keys.formerUser(tenant, member);
      if (!remaining.contains(member)
          && view.find(key) == null
          && view.find(Keys.principal(tenant, member)) == null) {
        write.requireAbsent(key, Overtaken::new).put(key, record(0));
      }
    }
  }
}
