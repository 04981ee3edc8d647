package dev.weir.contracts.bill;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A share of the time of compute pods.
 *
 * @param operations attempts to run a query or write, without result cache hits
 * @param busySeconds the measured time for which they held a slot; concurrent slots add up
 * @param podSeconds their share of each cluster's day, in proportion to {@code busySeconds}
 * @param estimatedIdleSeconds the part of {@code podSeconds} that exceeds the busy time. A lower
 *     bound, because operations overlap
 * @param coreSeconds {@code podSeconds} weighted by the CPU cores that the pods requested
 * @param estimatedCost {@code coreSeconds} at the price per CPU hour; null without a price
 */
public record BillMeasures(
    long operations,
    double busySeconds,
    double podSeconds,
    double estimatedIdleSeconds,
    double coreSeconds,
    @Nullable Double estimatedCost) {
  public static final BillMeasures ZERO = new BillMeasures(0, 0, 0, 0, 0, null);

  public BillMeasures plus(BillMeasures other) {
    return new BillMeasures(
        operations + other.operations,
        busySeconds + other.busySeconds,
        podSeconds + other.podSeconds,
        estimatedIdleSeconds + other.estimatedIdleSeconds,
        coreSeconds + other.coreSeconds,
        Stream.of(estimatedCost, other.estimatedCost)
            .filter(Objects::nonNull)
            .reduce(Double::sum)
            .orElse(null));
  }
}
