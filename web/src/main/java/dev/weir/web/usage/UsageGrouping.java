package dev.weir.web.usage;

import dev.weir.contracts.query.Origin;
import dev.weir.database.activity.UsageRepository;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The groupings of usage. A grouping by object covers only the usage of that kind of object. */
public enum UsageGrouping {
  USER(UsageRepository.Dimension.USER, null),
  DASHBOARD(UsageRepository.Dimension.ORIGIN_NAME, Origin.Kind.DASHBOARD),
  REPORT(UsageRepository.Dimension.ORIGIN_NAME, Origin.Kind.REPORT),
  NOTEBOOK(UsageRepository.Dimension.ORIGIN_NAME, Origin.Kind.NOTEBOOK),
  CLUSTER(UsageRepository.Dimension.CLUSTER, null),
  ORIGIN(UsageRepository.Dimension.ORIGIN, null),
  DAY(UsageRepository.Dimension.DAY, null);

  private final UsageRepository.Dimension dimension;
  private final Origin.@Nullable Kind origin;

  UsageGrouping(UsageRepository.Dimension dimension, Origin.@Nullable Kind origin) {
    this.dimension = dimension;
    this.origin = origin;
  }

  UsageRepository.Dimension dimension() {
    return dimension;
  }

  /** Returns the kind of the objects that form the groups, or null if they are not objects. */
  Origin.@Nullable Kind origin() {
    return origin;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
