package dev.weir.crds.yaml;

/**
 * Input limits of the resource parser. They are far above the size of any object that the API
 * server would store.
 */
public final class ParserLimits {
  /**
   * Maximum input length in UTF-16 code units. The API server rejects objects larger than 1.5 MB.
   */
  public static final int TEXT_MAX = 4_000_000;

  public static final int DOCUMENTS_MAX = 1_000;

  /** Maximum nesting depth of maps and lists. */
  public static final int DEPTH_MAX = 50;

  /**
   * Maximum number of values per input after YAML aliases are expanded. It stops a small input
   * whose nested aliases expand exponentially.
   */
  public static final int NODES_MAX = 300_000;

  private ParserLimits() {}
}
