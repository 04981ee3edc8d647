package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The file format of a report. */
public enum ReportFormat {
  @JsonProperty("Png")
  PNG,
  @JsonProperty("Pdf")
  PDF,
  @JsonProperty("Csv")
  CSV,
  @JsonProperty("Excel")
  EXCEL,
  @JsonProperty("Html")
  HTML
}
