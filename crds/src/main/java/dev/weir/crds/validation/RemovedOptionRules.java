package dev.weir.crds.validation;

import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.RemovedFileOption;
import dev.weir.crds.WeirResource;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.table.LoadSource;
import dev.weir.crds.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Refuses each {@link RemovedFileOption} in a submitted resource. {@link ResourceValidator} omits
 * these rules, because it also validates stored resources, whose options are migrated.
 */
public final class RemovedOptionRules {
  private RemovedOptionRules() {}

  /** Returns a problem with the upgrade step for each removed option. */
  public static List<Problem> check(WeirResource<?, ?> resource) {
    List<Problem> problems = new ArrayList<>();
    if (resource instanceof Table table) {
      List<LoadSource> sources = table.getSpec().load();
      for (int i = 0; i < sources.size(); i++) {
        check(ResourcePaths.item("spec.load", i) + ".options", sources.get(i).options(), problems);
      }
    } else if (resource instanceof Stream stream && stream.getSpec().bucket() != null) {
      check("spec.bucket.options", stream.getSpec().bucket().options(), problems);
    }
    return problems;
  }

  private static void check(String path, Map<String, String> options, List<Problem> problems) {
    options.forEach(
        (name, value) ->
            RemovedFileOption.find(name)
                .map(removed -> removed.upgradeStep(value, FileOption.Tool.REST))
                .map(
                    step ->
                        Problem.of(
                            ResourcePaths.field(path, name), "this option has been removed", step))
                .ifPresent(problems::add));
  }
}
