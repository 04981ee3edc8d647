package dev.weir.report.rows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.report.Report;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.identity.ContentName;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard or notebook that a report sends, resolved once by {@link ContentReferences}. A
 * report of a SQL query has none. Immutable.
 */
public final class ReportTarget {
  private final ContentRepository contents;
  private final Referrer referrer;
  private final Report report;
  private final @Nullable ContentName name;
  private final @Nullable ContentSummary content;

  public ReportTarget(ContentRepository contents, Referrer referrer, Report report) {
    this.contents = contents;
    this.referrer = referrer;
    ObjectNode resource = ResourceWriter.toTree(report);
    this.name = ContentName.listIn(resource).stream().findFirst().orElse(null);
    this.content =
        name == null ? null : new ContentReferences(contents).find(referrer, name).orElse(null);
    if (content == null || name.listKeys(referrer.key()).contains(content.key())) {
      this.report = report;
    } else {
      name.replaceIn(resource, ContentName.of(content.key(), referrer.key()));
      this.report = JsonMappers.LENIENT.convertValue(resource, Report.class);
    }
  }

  /** Returns the content, unless the report has none or it is gone. */
  public Optional<ContentSummary> content() {
    return Optional.ofNullable(content);
  }

  /** Returns the reason why the content was not found. */
  public Optional<WeirException> findProblem() {
    return name != null && content == null ? Optional.of(unresolved()) : Optional.empty();
  }

  /**
   * Checks that the content exists and still has the name under which it was found.
   *
   * @throws WeirException RESOURCE_NOT_FOUND with the reason
   */
  public void require() {
    if (name != null && (content == null || !contents.holdsKey(content))) {
      throw unresolved();
    }
  }

  /**
   * Runs {@code reading} on the report with the current name of its content. The {@link
   * ReportReader} loads content by name, so the result is discarded if the name changed hands
   * meanwhile.
   *
   * @throws WeirException see {@link #require}
   */
  public <T, E extends Exception> T read(Reading<T, E> reading) throws E {
    require();
    T result = reading.apply(report);
    require();
    return result;
  }

  /** A call of the {@link ReportReader}. */
  @FunctionalInterface
  public interface Reading<T, E extends Exception> {
    T apply(Report report) throws E;
  }

  private WeirException unresolved() {
    return new ContentReferences(contents).unresolved(referrer, Objects.requireNonNull(name));
  }
}
