package dev.weir.formats.value;

/** The order of year, month and day in a date. */
public enum DateOrder {
  YMD,
  DMY,
  MDY
}
