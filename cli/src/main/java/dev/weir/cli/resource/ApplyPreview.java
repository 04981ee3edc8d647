package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.DraftMark;
import dev.weir.crds.Slugs;
import dev.weir.crds.WeirResource;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.model.Model;
import dev.weir.crds.yaml.ParsedResource;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Prints the changes that applying resources would make, without applying them. Single-use. */
final class ApplyPreview {
  private static final Set<String> CONTENT = Set.of("Dashboard", "Model", "Notebook", "Report");

  private final RestClient client;
  private final DiffReport report;
  private final List<WeirResource<?, ?>> resources = new ArrayList<>();

  /** The slugs of the stored dashboards that use a changed model. */
  private final Set<String> affected = new TreeSet<>();

  /** The errors of the changed models that cannot run on the current tables, by slug. */
  private final Map<String, String> modelErrors = new HashMap<>();

  private boolean valid = true;

  ApplyPreview(RestClient client, DiffReport report) {
    this.client = client;
    this.report = report;
  }

  /**
   * Adds the resources of a file to the change.
   *
   * @param source the file name, for messages
   * @param namespace the namespace of the resources that specify none
   */
  void add(String source, String text, @Nullable String namespace) {
    for (ParsedResource parsed : ResourceParser.parse(source, text)) {
      if (parsed.resource().getMetadata().getNamespace() == null) {
        parsed.resource().getMetadata().setNamespace(namespace);
      }
      resources.add(parsed.resource());
    }
  }

  /** Prints the change. Returns false if a new or changed dashboard would be rejected. */
  boolean print() {
    DataPreview data = new DataPreview(client, report, checkModels());
    resources.forEach(resource -> print(data, resource));
    resources.stream().filter(Dashboard.class::isInstance).map(Slugs::of).forEach(affected::remove);
    for (String slug : affected) {
      JsonNode stored = client.get(DataPreview.DASHBOARDS + RestClient.encode(slug));
      if (DraftMark.isDraft(stored.path("resource"))) {
        continue;
      }
      Dashboard dashboard =
          ResourceWriter.fromTree(Dashboard.class, stored.path("resource")).orElseThrow();
      report.resource("Dashboard/" + slug, "uses a changed model");
      data.compareCharts(dashboard, dashboard);
    }
    return valid;
  }

  /**
   * Returns the new and changed models that are valid. An invalid model does not fail the command,
   * because the same change may create or alter its tables.
   */
  private List<Model> checkModels() {
    DataPreview current = new DataPreview(client, report, List.of());
    List<Model> models = new ArrayList<>();
    for (WeirResource<?, ?> resource : resources) {
      if (resource instanceof Model model && !spec(model).equals(findSpec(model))) {
        try {
          current.check(null, List.of(model));
          models.add(model);
        } catch (WeirException e) {
          modelErrors.put(Slugs.of(model), String.valueOf(e.getMessage()));
        }
      }
    }
    return models;
  }

  private void print(DataPreview data, WeirResource<?, ?> desired) {
    String name = desired.getKind() + "/" + desired.getMetadata().getName();
    JsonNode response;
    try {
      response = load(desired);
    } catch (WeirException e) {
      if (e.code() != ErrorCode.PERMISSION_DENIED && e.code() != ErrorCode.RESOURCE_NOT_FOUND) {
        throw e;
      }
      report.resource(name, "is not compared");
      report.details(
          List.of(
              e.code() == ErrorCode.PERMISSION_DENIED
                  ? String.valueOf(e.getMessage())
                  : "In a cluster, use kubectl diff for this kind."));
      return;
    }
    WeirResource<?, ?> stored = parse(desired, response).orElse(null);
    List<Model> used = desired instanceof Dashboard one ? data.listModels(one) : List.of();
    if (stored == null) {
      report.resource(name, "is new");
    } else if (!stored.getSpec().equals(desired.getSpec())) {
      report.resource(name, "changes");
      report.details(SpecDifference.lines(spec(stored), spec(desired)));
    } else {
      report.resource(name, "is unchanged");
      if (desired instanceof Dashboard dashboard && !used.isEmpty()) {
        report.details(List.of("It uses a changed model."));
        data.compareCharts(dashboard, dashboard);
      }
      return;
    }
    if (desired instanceof Dashboard dashboard
        && accepts(() -> check(data, dashboard, used))
        && stored instanceof Dashboard old) {
      data.compareCharts(old, dashboard);
    }
    String error = modelErrors.get(Slugs.of(desired));
    if (desired instanceof Model && error != null) {
      report.details(
          List.of("It fails on the current tables, so its effect is not shown: " + error));
    } else if (desired instanceof Model model && stored instanceof Model old) {
      data.compareMeasures(old, model);
      response.path("usedBy").forEach(this::addUser);
    }
  }

  private void addUser(JsonNode user) {
    String kind = user.path("kind").asText();
    String slug = user.path("slug").asText();
    if (kind.equals("dashboard")) {
      affected.add(slug);
    } else {
      report.details(List.of("The " + kind + " " + slug + " uses it, and is not compared."));
    }
  }

  private void check(DataPreview data, Dashboard dashboard, List<Model> models) {
    ObjectNode body = ResourceWriter.toTree(dashboard);
    if (!models.isEmpty()) {
      try {
        data.check(body, models);
        return;
      } catch (WeirException e) {
        // SQL can be validated only on the applied models.
        if (e.code() != ErrorCode.STATEMENT_NOT_SUPPORTED) {
          throw e;
        }
        report.details(List.of("It is validated on the applied models: " + e.getMessage()));
      }
    }
    try {
      JsonNode unused = client.post(contentPath(dashboard) + "/check", body);
    } catch (WeirException e) {
      // A reviewer need not have the permission to store the dashboard.
      if (e.code() != ErrorCode.PERMISSION_DENIED) {
        throw e;
      }
      data.check(body, List.of());
    }
  }

  private boolean accepts(Runnable check) {
    try {
      check.run();
      return true;
    } catch (WeirException e) {
      report.details(List.of("It would be rejected: " + e.getMessage()));
      valid = false;
      return false;
    }
  }

  /** Returns the stored spec; null if there is none that the caller may view. */
  private @Nullable JsonNode findSpec(Model model) {
    try {
      return parse(model, load(model)).map(ApplyPreview::spec).orElse(null);
    } catch (WeirException e) {
      if (e.code() != ErrorCode.PERMISSION_DENIED) {
        throw e;
      }
      return null;
    }
  }

  /**
   * Loads the stored resource with the same name, including one created in the web UI.
   *
   * @return a missing node if there is none
   * @throws WeirException RESOURCE_NOT_FOUND if Kubernetes stores the kind
   */
  private JsonNode load(WeirResource<?, ?> desired) {
    if (CONTENT.contains(desired.getKind())) {
      return client.find(contentPath(desired)).orElse(MissingNode.getInstance());
    }
    String collection = "/api/v1/resources";
    JsonNode unused = client.get(collection);
    return client
        .find(
            "%s/%s/%s?namespace=%s"
                .formatted(
                    collection,
                    desired.getKind(),
                    RestClient.encode(desired.getMetadata().getName()),
                    RestClient.encode(desired.namespaceOrDefault())))
        .orElse(MissingNode.getInstance());
  }

  private static Optional<WeirResource<?, ?>> parse(WeirResource<?, ?> desired, JsonNode response) {
    JsonNode resource = response.has("resource") ? response.path("resource") : response;
    return resource.isMissingNode()
        ? Optional.empty()
        : ResourceWriter.fromTree(desired.getClass(), resource).map(found -> found);
  }

  private static String contentPath(WeirResource<?, ?> resource) {
    return "/api/v1/"
        + resource.getKind().toLowerCase(Locale.ROOT)
        + "s/"
        + RestClient.encode(Slugs.of(resource));
  }

  private static JsonNode spec(WeirResource<?, ?> resource) {
    return ResourceWriter.toTree(resource).path("spec");
  }
}
