package dev.weir.testlog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * A listener that appends each result to a file in the directory {@code weir.tests.log}, in the
 * format of {@code .ci/runner/log.mjs}. Surefire's reports do not suffice: they have no tags, and
 * omit the tests of a class that is aborted in {@code @BeforeAll}. Thread-safe.
 */
public final class TestLogListener implements TestExecutionListener {
  private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();
  private @Nullable TestPlan plan;

  @Override
  public void testPlanExecutionStarted(TestPlan started) {
    plan = started;
  }

  @Override
  public void executionStarted(TestIdentifier node) {
    startNanos.put(node, System.nanoTime());
  }

  @Override
  public void executionSkipped(TestIdentifier node, String reason) {
    skip(node, reason);
    endSuite(node);
  }

  @Override
  public void executionFinished(TestIdentifier node, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> {
        if (node.isTest()) {
          append("passed", node, "");
        }
      }
      case ABORTED -> skip(node, result.getThrowable().map(Throwable::getMessage).orElse(""));
      case FAILED -> append("failed", node, result.getThrowable().map(String::valueOf).orElse(""));
    }
    endSuite(node);
  }

  private void skip(TestIdentifier node, String reason) {
    if (plan().getChildren(node).isEmpty()) {
      append("skipped", node, reason);
    }
    plan().getChildren(node).stream()
        .filter(child -> !startNanos.containsKey(child))
        .forEach(child -> skip(child, reason));
  }

  private void endSuite(TestIdentifier node) {
    if (node.getParentId().isPresent() && suite(node).equals(node)) {
      append("suite", node, "");
    }
  }

  /** Returns the top-level class of a node, which is a child of the test engine's node. */
  private TestIdentifier suite(TestIdentifier node) {
    return plan()
        .getParent(node)
        .filter(parent -> parent.getParentId().isPresent())
        .map(this::suite)
        .orElse(node);
  }

  private String name(TestIdentifier node) {
    return suite(node).equals(node)
        ? ""
        : name(plan().getParent(node).orElseThrow()) + " " + node.getDisplayName();
  }

  private synchronized void append(String kind, TestIdentifier node, String message) {
    String directory = plan().getConfigurationParameters().get("weir.tests.log").orElse(null);
    if (directory == null) {
      return;
    }
    long now = System.nanoTime();
    String line =
        String.join(
            "\t",
            kind,
            suite(node).getSource().orElse(null) instanceof ClassSource source
                ? source.getClassName()
                : node.getDisplayName(),
            oneLine(name(node)),
            String.valueOf((now - startNanos.getOrDefault(node, now)) / 1e9),
            String.valueOf(isLong(node)),
            oneLine(message) + "\n");
    Path file = Path.of(directory, ProcessHandle.current().pid() + ".tsv");
    try {
      // Files.writeString would reject an unpaired surrogate in a test's arguments.
      Files.write(file, line.getBytes(UTF_8), CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isLong(TestIdentifier node) {
    return node.getTags().contains(TestTag.create("long"))
        || plan().getParent(node).filter(this::isLong).isPresent();
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ").strip();
  }

  private TestPlan plan() {
    return requireNonNull(plan);
  }
}
