package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The endless sequence of steps of one seed. Each seed favors a few families, which reaches deeper
 * states than a uniform mix (swarm testing).
 */
final class StepGenerator {
  private static final int FAVORED_FACTOR = 5;

  private final SplittableRandom random;
  private final List<Operation> weighted = new ArrayList<>();
  private long focus;

  StepGenerator(long seed, Collection<List<Operation>> families) {
    random = new SplittableRandom(seed);
    focus = random.nextLong();
    for (List<Operation> family : families) {
      int factor = random.nextInt(3) == 0 ? FAVORED_FACTOR : 1;
      family.forEach(
          operation ->
              weighted.addAll(Collections.nCopies(factor * operation.weight(), operation)));
    }
  }

  Step next() {
    return nextOf(weighted);
  }

  Step nextOf(List<Operation> operations) {
    if (random.nextInt(8) == 0) {
      focus = random.nextLong();
    }
    return new Step(operations.get(random.nextInt(operations.size())), random.nextLong(), focus);
  }
}
