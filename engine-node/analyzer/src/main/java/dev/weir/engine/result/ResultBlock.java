package dev.weir.engine.result;

import java.util.List;

/**
 * The location of one batch within a stored result.
 *
 * @param firstRow index of the batch's first row in the result
 * @param rows number of rows in the batch
 * @param offset start of the batch's IPC message in the stream
 * @param metadataBytes size of the message's metadata, including its prefix
 * @param bodyBytes size of the message body, which follows the metadata
 */
record ResultBlock(long firstRow, int rows, long offset, int metadataBytes, long bodyBytes) {

  /**
   * Returns the index of the block that contains {@code row}, or the number of blocks if none does.
   */
  static int indexOf(List<ResultBlock> blocks, long row) {
    int low = 0;
    int high = blocks.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      ResultBlock block = blocks.get(middle);
      if (block.firstRow() + block.rows() <= row) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
