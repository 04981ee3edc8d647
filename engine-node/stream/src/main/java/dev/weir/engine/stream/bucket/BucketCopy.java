package dev.weir.engine.stream.bucket;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.engine.load.BucketObjects;
import dev.weir.engine.load.LoadOptions;
import dev.weir.engine.stream.source.BucketSettings;
import dev.weir.engine.stream.source.RejectionLimit;
import dev.weir.sql.SqlText;
import dev.weir.storage.ObjectInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.TableIdentifier;

/** Validates the load options of a bucket Stream and builds its COPY statements. Stateless. */
public final class BucketCopy {
  /** Options that the Stream determines itself, or that describe a single load. */
  private static final Set<FileOption> REFUSED =
      Set.of(
          FileOption.ON_CONFLICT,
          FileOption.PRIMARY_KEY,
          FileOption.IF_EXISTS,
          FileOption.LOAD_ID,
          FileOption.SHA256);

  private BucketCopy() {}

  /**
   * Validates the prefix and the options.
   *
   * @throws WeirException INVALID_RESOURCE
   */
  public static void check(BucketSettings settings) {
    for (String name : settings.options().keySet()) {
      if (FileOption.find(name).filter(REFUSED::contains).isPresent()) {
        throw new WeirException(
            ErrorCode.INVALID_RESOURCE,
            "bucket.options: a stream does not accept " + name,
            "Remove it. A stream loads each file once into an existing table, and replaces rows"
                + " by its primary key.");
      }
    }
    try {
      LoadOptions unused = options(settings);
      BucketObjects.requireExternal("the prefix", settings.reference());
    } catch (WeirException refused) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE, "bucket: " + refused.getMessage(), refused.hint());
    }
  }

  static LoadOptions options(BucketSettings settings) {
    return LoadOptions.of(settings.options(), List.of(), FileOption.Tool.REST);
  }

  /**
   * Returns the statement that loads the files in order.
   *
   * @param keyed whether the table has a primary key
   * @param parquet whether the files are Parquet files, of which no single row can be skipped
   */
  static String sql(
      BucketSettings settings, List<ObjectInfo> files, boolean keyed, boolean parquet) {
    LoadOptions parsed = options(settings);
    List<String> options = new ArrayList<>();
    for (Map.Entry<String, String> option : settings.options().entrySet()) {
      String name =
          FileOption.find(option.getKey())
              .map(FileOption::name)
              .orElse(option.getKey().toUpperCase(Locale.ROOT));
      if (!(parquet && name.equals(FileOption.ON_ERROR.name()))) {
        options.add(name + " " + SqlText.string(option.getValue()));
      }
    }
    if (!parquet
        && !parsed.text().containsKey(FileOption.ON_ERROR)
        && !RejectionLimit.toleratesNone(settings.maxRejectedPercent())) {
      options.add(FileOption.ON_ERROR.with("report", FileOption.Tool.SQL));
    }
    boolean replace = keyed && parsed.generateKey() == null;
    options.add(FileOption.ON_CONFLICT.with(replace ? "replace" : "error", FileOption.Tool.SQL));
    String references =
        files.stream()
            .map(file -> SqlText.string(settings.reference().withKey(file.key()).toString()))
            .collect(Collectors.joining(", "));
    return "COPY %s FROM %s (%s)"
        .formatted(quoted(settings.target()), references, String.join(", ", options));
  }

  static String quoted(TableIdentifier table) {
    return SqlText.table(table.namespace().levels(), table.name());
  }
}
