package dev.weir.content.dashboard;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A link of a chart, for one mark and one user.
 *
 * @param title the link's title, or else the target's
 * @param path the target in the web app, with its filters; null if there is a problem
 * @param omitted the labels of the selected values that no filter of the target takes
 * @param problem the reason why the target cannot be opened
 */
public record ResolvedLink(
    String title, @Nullable String path, List<String> omitted, @Nullable String problem) {}
