package dev.weir.contracts.query;

/** The file formats in which a result can be exported. */
public enum ExportFormat {
  CSV("csv", "text/csv;charset=utf-8"),
  XLSX("xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
  PARQUET("parquet", "application/vnd.apache.parquet");

  private final String ending;
  private final String mediaType;

  ExportFormat(String ending, String mediaType) {
    this.ending = ending;
    this.mediaType = mediaType;
  }

  /** Returns the file extension, without the dot. */
  public String ending() {
    return ending;
  }

  public String mediaType() {
    return mediaType;
  }
}
