package dev.weir.server.app;

import java.util.concurrent.locks.LockSupport;

/** The stage of a write at which a test kills the process. */
enum HaltPoint {
  /** A data file is being written to the staging directory. */
  WHILE_STAGING,
  /** The data files are staged, but none is in the table's directory yet. */
  BEFORE_DATA_FILE,
  /** One data file is in the table's directory; the others are not. */
  AFTER_FIRST_DATA_FILE,
  /** All data files are in the table's directory. */
  BEFORE_MANIFEST,
  /** The manifests are written, but the new table metadata is not. */
  BEFORE_METADATA,
  /** The new table metadata is written, but the commit has not been sent to meta. */
  BEFORE_COMMIT,
  /** Meta has committed, but the writer has not received the response. */
  AFTER_COMMIT,
  /** A rollup build is about to read a data file. */
  WHILE_BUILDING_ROLLUP,
  /** The process keeps running until it is killed. */
  NEVER;

  static final String REACHED = "reached ";

  /** Notifies the parent process, which then kills this process. */
  void halt() {
    System.out.println(REACHED + name());
    System.out.flush();
    while (true) {
      LockSupport.park();
    }
  }
}
