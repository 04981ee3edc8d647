package dev.weir.web.api.report;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request for the state of the users among a report's recipients.
 *
 * @param report slug of the report; null if it is new
 * @param dashboard slug of the dashboard that it sends, if any
 * @param notebook slug of the notebook that it sends, if any
 * @param users user names
 */
public record SubscriberCheck(
    @Nullable String report,
    @Nullable String dashboard,
    @Nullable String notebook,
    @Nullable List<String> users) {}
