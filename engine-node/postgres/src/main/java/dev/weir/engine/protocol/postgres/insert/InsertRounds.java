package dev.weir.engine.protocol.postgres.insert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the executions for one table over rounds, each of which can run as one statement.
 * Running the rounds in order has the same effect as running the executions in order.
 *
 * <p>A statement cannot update a row twice, so an upsert goes to the round after the previous one
 * for its key. It takes the place of that upsert instead if it overwrites all of its effects. Not
 * thread-safe.
 *
 * @param <T> an execution
 */
public final class InsertRounds<T> {
  /**
   * The last upsert of a key.
   *
   * @param replaceable whether a later upsert that is certain makes this one redundant
   */
  private record Last(int round, int index, boolean replaceable) {}

  private final List<List<@Nullable T>> rounds = new ArrayList<>();
  private final Map<List<String>, Last> upserts = new HashMap<>();
  private InsertShape.@Nullable Template template;

  /** The first round that may receive further executions. */
  private int floor;

  /** Adds an execution that must run on its own. */
  public void addAlone(T execution) {
    startTemplate(null);
    int unused = append(floor, execution);
  }

  /**
   * Adds an execution that can be merged.
   *
   * @param verified whether it satisfies the constraints, so that omitting it hides no error
   */
  public void add(T execution, InsertLayout layout, BoundRows rows, boolean verified) {
    if (!layout.template().equals(template)) {
      startTemplate(layout.template());
    }
    List<List<String>> keys = layout.updates() ? rows.keys() : List.of();
    if (keys == null) {
      // It may have any key. A collision fails the round, which is then split.
      floor = Math.max(floor, rounds.size() - 1);
      int unused = append(floor, execution);
      return;
    }
    boolean single = keys.size() == 1 && rows.isCertain() && verified;
    int round = layout.target().ordered() ? Math.max(floor, rounds.size() - 1) : floor;
    boolean exists = false;
    for (List<String> key : keys) {
      Last last = upserts.get(key);
      if (last != null) {
        boolean replaces = single && last.replaceable();
        if (replaces) {
          rounds.get(last.round()).set(last.index(), null);
        }
        round = Math.max(round, last.round() + (replaces ? 0 : 1));
        exists = true;
      }
    }
    // The first upsert of a key may insert columns that later ones do not assign.
    Last added =
        new Last(round, append(round, execution), single && (exists || layout.overwrites()));
    keys.forEach(key -> upserts.put(key, added));
  }

  private void startTemplate(InsertShape.@Nullable Template next) {
    template = next;
    floor = rounds.size();
    upserts.clear();
  }

  private int append(int round, T execution) {
    if (round == rounds.size()) {
      rounds.add(new ArrayList<>());
    }
    rounds.get(round).add(execution);
    return rounds.get(round).size() - 1;
  }

  /** Returns the rounds, without the executions that have become redundant. */
  public List<List<T>> list() {
    return rounds.stream()
        .map(round -> round.stream().filter(Objects::nonNull).<T>map(each -> each).toList())
        .toList();
  }
}
