package dev.weir.crds.yaml;

import dev.weir.crds.validation.Problem;
import java.util.List;

/**
 * The result of parsing an input with any number of documents.
 *
 * @param resources the valid documents, in order
 * @param problems the problems of the invalid documents
 */
public record ParseResult(List<ParsedResource> resources, List<Problem> problems) {

  public ParseResult {
    resources = List.copyOf(resources);
    problems = List.copyOf(problems);
  }
}
