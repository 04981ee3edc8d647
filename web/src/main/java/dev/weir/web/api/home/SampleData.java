package dev.weir.web.api.home;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The generated sample objects that exist.
 *
 * @param tables the tables, as {@code namespace.table}
 * @param model the slug of the model; null if there is none
 * @param dashboard the slug of the dashboard; null if there is none
 */
public record SampleData(List<String> tables, @Nullable String model, @Nullable String dashboard) {}
