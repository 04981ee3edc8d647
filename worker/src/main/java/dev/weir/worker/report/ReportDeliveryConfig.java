package dev.weir.worker.report;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration for report delivery.
 *
 * @param mailServer {@code smtp://HOST:587} (STARTTLS), {@code smtps://HOST:465}, or {@code
 *     smtp://HOST:25?tls=none}; null disables email
 * @param mailFrom the sender address; null disables email
 * @param secrets directory with one subdirectory per secret and one file per key
 * @param webhookAllow non-public hosts, addresses and CIDR ranges ({@code 10.1.0.0/16}) that
 *     webhooks may reach
 * @param publicUrl base URL of the web UI, without a trailing slash
 */
public record ReportDeliveryConfig(
    @Nullable URI mailServer,
    @Nullable String mailFrom,
    Path secrets,
    List<String> webhookAllow,
    String publicUrl) {}
