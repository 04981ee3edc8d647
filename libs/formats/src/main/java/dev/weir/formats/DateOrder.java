package dev.weir.formats;

/** The order of year, month and day in a date. */
public enum DateOrder {
  YMD,
  DMY,
  MDY
}
