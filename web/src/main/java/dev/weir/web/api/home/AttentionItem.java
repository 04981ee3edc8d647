package dev.weir.web.api.home;

/**
 * A home page item that needs the caller's attention.
 *
 * @param title one-line summary
 * @param detail suggested action
 * @param link path in the web UI
 */
public record AttentionItem(String title, String detail, String link) {}
