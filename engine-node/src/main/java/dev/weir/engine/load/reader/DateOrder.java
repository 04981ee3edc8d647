package dev.weir.engine.load.reader;

/** In which order a date has its parts. */
public enum DateOrder {
  YMD,
  DMY,
  MDY
}
