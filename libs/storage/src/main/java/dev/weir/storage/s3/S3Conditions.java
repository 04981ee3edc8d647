package dev.weir.storage.s3;

import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StoreCapability;
import io.minio.HeadObjectResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the conditions of puts to a bucket. Some stores ignore an expected ETag or need it in
 * another form, so {@link S3Probe} runs before the first put that has one. Thread-safe.
 */
final class S3Conditions {
  private static final Logger LOG = LoggerFactory.getLogger(S3Conditions.class);

  private final S3Writer writer;
  private final S3Probe probe;
  private final String store;

  /** The result of the last probe; null before the first. */
  private volatile S3Probe.@Nullable Conditions probed;

  /**
   * @param store names the store in the log
   */
  S3Conditions(S3Writer writer, S3Probe probe, String store) {
    this.writer = writer;
    this.probe = probe;
    this.store = store;
  }

  /** Probes the store, and applies the result to later puts. */
  StoreCapability probe() throws IOException {
    return refresh().capability();
  }

  /**
   * Returns the condition to send. If the store does not evaluate an ETag, it is compared here,
   * which detects every earlier write but not a simultaneous one.
   *
   * @throws PreconditionFailedException if that comparison fails
   */
  PutCondition adapt(S3Key key, PutCondition condition) throws IOException {
    if (condition.kind() != PutCondition.Kind.IF_MATCH || enforcesIfMatch()) {
      return condition;
    }
    HeadObjectResponse head = writer.head(key);
    if (head == null || !S3Key.plainEtag(head.etag()).equals(condition.etag())) {
      throw new PreconditionFailedException(key.key(), condition);
    }
    return PutCondition.NONE;
  }

  private boolean enforcesIfMatch() throws IOException {
    S3Probe.Conditions known = probed;
    if (known == null) {
      known = refresh();
      if (known.capability().problem() instanceof String problem) {
        LOG.warn("the object store is limited: store={} problem={}", store, problem);
      }
    }
    return known.dialect() != null;
  }

  private S3Probe.Conditions refresh() throws IOException {
    S3Probe.Conditions found = probe.conditionalWrites();
    if (found.dialect() instanceof ConditionDialect dialect) {
      writer.use(dialect);
    }
    probed = found;
    return found;
  }
}
