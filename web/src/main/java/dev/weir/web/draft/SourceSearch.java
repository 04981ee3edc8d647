package dev.weir.web.draft;

import dev.weir.content.Slug;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.ApiGroup;
import dev.weir.web.api.draft.SourceFile;
import dev.weir.web.draft.yaml.Declaration;
import org.jspecify.annotations.Nullable;

/**
 * Finds the one document that declares the deployed spec of a managed object. A document with
 * another spec is never used: its diff would undo or reveal changes that are not deployed.
 */
final class SourceSearch {
  private final DraftService.SpecChange change;
  private @Nullable Declaration match;
  private String path = "";
  private int matches;
  private boolean named;

  SourceSearch(DraftService.SpecChange change) {
    this.change = change;
  }

  void visit(SourceFile file) {
    Slug slug = change.slug();
    if (!file.text().contains(slug.name()) || !file.text().contains(ApiGroup.NAME)) {
      return;
    }
    for (Declaration declaration :
        Declaration.list(file.text(), change.resourceKind(), slug.namespace(), slug.name())) {
      named = true;
      if (declaration.hasSpec(change.before())) {
        match = declaration;
        path = file.path();
        matches++;
      }
    }
  }

  /**
   * Applies the change to the document that was found.
   *
   * @param searched the subject of messages, such as "The repository"
   */
  SourceChange edit(String searched) {
    if (!named) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          searched + " does not declare " + change.label() + ".",
          "The source must be plain YAML or JSON in UTF-8, of at most 2 MiB. For a template, copy"
              + " the change from the draft's YAML.");
    }
    if (match == null) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          searched + " declares a version of " + change.label() + " that is not deployed.",
          "The draft is unchanged. When that version is deployed, repeat your changes in a new"
              + " draft. If an overlay patches the resource, edit its source directly.");
    }
    if (matches > 1) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          searched + " declares " + change.label() + " more than once.",
          "Set metadata.namespace in each declaration, or a narrower path in spec.repositories.");
    }
    return new SourceChange(path, match, match.withSpec(change.after()));
  }
}
