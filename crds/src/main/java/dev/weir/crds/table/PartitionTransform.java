package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The Iceberg transforms that derive a partition value from a column value. */
public enum PartitionTransform {
  @JsonProperty("Identity")
  IDENTITY,
  @JsonProperty("Year")
  YEAR,
  @JsonProperty("Month")
  MONTH,
  @JsonProperty("Day")
  DAY,
  @JsonProperty("Hour")
  HOUR,
  /** Hashes the value into one of {@code width} buckets. */
  @JsonProperty("Bucket")
  BUCKET,
  /** Truncates a number to a multiple of {@code width}, or a string to {@code width} characters. */
  @JsonProperty("Truncate")
  TRUNCATE
}
