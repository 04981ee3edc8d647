package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/** The model of a dashboard or notebook. Its title and its rows contain its {@link #identity}. */
final class Content {
  /** The name of the only chart or cell. */
  static final String PART = "main";

  /** {@code dashboard} or {@code notebook}. */
  final String kind;

  final String identity;
  final Client owner;
  String slug;

  /** The ID of the item in the trash; empty outside the trash. */
  String trashId = "";

  Content(World world, String kind, String slug, Client owner) {
    this.kind = kind;
    this.slug = slug;
    this.owner = owner;
    identity = Markers.CONTENT + world.next();
  }

  boolean isDashboard() {
    return kind.equals("dashboard");
  }

  String path() {
    return kind + "s/" + slug;
  }

  ObjectNode document(String query) {
    String sql = "SELECT *, '" + identity + "' AS origin FROM (" + query + ")";
    return Resources.document(
        isDashboard() ? "Dashboard" : "Notebook",
        slug,
        Map.of(
            "title",
            identity,
            "visibility",
            "Private",
            isDashboard() ? "charts" : "cells",
            List.of(Map.of("name", PART, "type", isDashboard() ? "Table" : "Query", "sql", sql))));
  }

  @Override
  public String toString() {
    return kind + slug.substring(slug.indexOf('-'));
  }
}
