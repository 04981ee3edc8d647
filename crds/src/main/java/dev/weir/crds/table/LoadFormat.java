package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The format of a file to load. */
public enum LoadFormat {
  @JsonProperty("Parquet")
  PARQUET,
  @JsonProperty("Csv")
  CSV,
  @JsonProperty("Json")
  JSON,
  @JsonProperty("Xlsx")
  XLSX
}
