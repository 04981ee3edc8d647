package dev.weir.web.api.draft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Resources that are not applied yet, each as JSON or YAML text.
 *
 * @param dashboard null to validate only the models
 * @param models models that take the place of the stored ones with the same names
 */
public record PreviewRequest(@Nullable String dashboard, @Nullable List<String> models) {}
