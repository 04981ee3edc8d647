package dev.weir.crds;

/**
 * Regular expressions and length limits shared by several specs. The expressions behave the same in
 * RE2 and Java.
 */
public final class Patterns {
  /** The name of a query, chart, filter or cell within a resource. */
  public static final String ELEMENT_NAME = "^[a-z]([-a-z0-9]*[a-z0-9])?$";

  public static final int ELEMENT_NAME_MAX = 63;

  /** The name of a join, calculated column or measure of a model. */
  public static final String FIELD_NAME = "^[A-Za-z_][A-Za-z0-9_]*$";

  /** The name of a Kubernetes object. */
  public static final String OBJECT_NAME = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$";

  public static final int OBJECT_NAME_MAX = 253;

  /** The name of a Kubernetes namespace. */
  public static final String NAMESPACE = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$";

  public static final int NAMESPACE_MAX = 63;

  /**
   * Maximum length of a statement: enough for generated SQL, and well below the API server's 1.5 MB
   * object limit.
   */
  public static final int SQL_MAX = 100_000;

  public static final int TITLE_MAX = 200;
  public static final int TEXT_MAX = 100_000;

  /** Maximum length of a column, table or namespace name. */
  public static final int IDENTIFIER_MAX = 255;

  private Patterns() {}
}
