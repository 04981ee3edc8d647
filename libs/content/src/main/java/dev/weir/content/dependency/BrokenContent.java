package dev.weir.content.dependency;

import dev.weir.content.dependency.ContentStatements.Statement;
import dev.weir.crds.report.Report;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the objects that a change breaks, with their charts and cells. Not thread-safe. */
final class BrokenContent {
  private final ContentRepository content;
  private final String tenant;
  private final Map<ContentKey, Dependent> found = new LinkedHashMap<>();

  /** The broken charts and cells of each dependent. */
  private final Map<ContentKey, Set<String>> parts = new HashMap<>();

  BrokenContent(ContentRepository content, String tenant) {
    this.content = content;
    this.tenant = tenant;
  }

  void record(StoredContent stored, Statement statement, Effect effect) {
    if (effect != Effect.NONE) {
      add(stored.summary(), effect == Effect.CERTAIN);
      Set<String> broken = parts.computeIfAbsent(stored.key(), key -> new HashSet<>());
      Optional.ofNullable(statement.part()).ifPresent(broken::add);
      statement.charts().forEach(chart -> broken.add(chart.name()));
    }
  }

  /** Records an object that certainly breaks, with these charts or cells. */
  void record(StoredContent stored, Collection<String> broken) {
    add(stored.summary(), true);
    parts.computeIfAbsent(stored.key(), key -> new HashSet<>()).addAll(broken);
  }

  /** Makes the warning about a recorded object name its broken parts, followed by a clause. */
  void explain(StoredContent stored, String reason) {
    found.computeIfPresent(
        stored.key(),
        (key, one) ->
            new Dependent(
                one.content(),
                one.certain(),
                Dependent.describeParts(stored, parts.get(key)) + reason));
  }

  private void add(ContentSummary summary, boolean certain) {
    found.merge(
        summary.key(),
        new Dependent(summary, certain),
        (first, second) -> first.certain() ? first : second);
  }

  /** Adds the reports that send a broken chart or cell, and returns all dependents. */
  List<Dependent> finish() {
    if (!found.isEmpty()) {
      Map<String, Dependent> byId = new HashMap<>();
      found.values().forEach(dependent -> byId.put(dependent.content().id(), dependent));
      for (ContentSummary report : content.list(tenant, ContentKind.REPORT)) {
        report.identity().references().values().stream()
            .map(byId::get)
            .filter(sent -> sent != null && sendsBrokenPart(report, sent))
            .forEach(sent -> add(report, sent.certain()));
      }
    }
    return List.copyOf(found.values());
  }

  private boolean sendsBrokenPart(ContentSummary report, Dependent sent) {
    Set<String> broken = parts.get(sent.content().key());
    return content
        .find(report.key())
        .map(stored -> ContentStatements.read(Report.class, stored).getSpec())
        .filter(
            spec ->
                spec.content().chart() == null
                    ? !broken.isEmpty()
                    : broken.contains(spec.content().chart())
                        || (spec.condition() != null && broken.contains(spec.condition().chart())))
        .isPresent();
  }
}
