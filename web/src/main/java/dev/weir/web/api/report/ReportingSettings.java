package dev.weir.web.api.report;

/**
 * The server settings that affect a report form.
 *
 * @param mailConfigured whether the server can send email
 */
public record ReportingSettings(boolean mailConfigured) {}
