package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.engine.write.WeirExceptionAssert;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RejectReportTest {
  @TempDir Path folder;

  @Test
  void shouldFailTheLoadBeyondTheRejectLimit() throws Exception {
    RejectReport report = new RejectReport(folder.resolve("rejects"), 2);
    report.add(2, "a", "'x' is not a valid BIGINT", "x,1");
    report.add(5, "", "there are 3 values for 2 columns", "1,2,3");

    WeirExceptionAssert.by(() -> report.add(9, "a", "'y' is not a valid BIGINT", "y,1"))
        .has(ErrorCode.BAD_INPUT_FILE)
        .hasText("more than 2 rows")
        .hasText("line 9");
  }
}
