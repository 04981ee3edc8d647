package dev.weir.report.image;

import com.dokar.quickjs.QuickJs;
import com.dokar.quickjs.QuickJsException;
import com.dokar.quickjs.QuickJs_jniKt;
import com.dokar.quickjs.binding.FunctionBinding;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.json.InternalJson;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlin.jvm.internal.Reflection;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.Dispatchers;
import org.jspecify.annotations.Nullable;

/**
 * A bundled script in its own QuickJS engine, which the first call loads. The script can access
 * only its arguments and the host functions, not files, the network or Java classes. All values are
 * passed as JSON, and byte arrays as Base64. Thread-safe; calls run one at a time.
 */
public final class EmbeddedScript implements AutoCloseable {
  /** Memory limit of the engine. A script that exceeds it is assumed to be in an infinite loop. */
  private static final long MEMORY_BYTES_MAX = 512L << 20;

  /**
   * Stack limit of QuickJS: half of a Java thread's default stack, on which QuickJS runs. With the
   * QuickJS default, deeply nested input overflows the thread's stack and crashes the process
   * instead of raising a script error.
   */
  private static final long STACK_BYTES_MAX = 512L << 10;

  /**
   * Strings cross the JNI boundary as ASCII-only JSON in both directions. The binding mixes up
   * UTF-8 and JNI's modified UTF-8, which corrupts NUL and every character beyond U+FFFF.
   */
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private static final String BRIDGE =
      """
      globalThis.weirJson = (value) => JSON.stringify(value ?? null)
        .replace(/[^ -~]/g, (c) => '\\\\u' + c.charCodeAt(0).toString(16).padStart(4, '0'));
      for (const name of %s)
        globalThis[name] = (...values) => JSON.parse(weirHost(name, weirJson(values)));
      """;

  /**
   * Guards creating and closing engines. The binding counts them without synchronization, and frees
   * its shared state when the count is zero.
   */
  private static final Object LIFECYCLE = new Object();

  private final Class<?> owner;
  private final String resource;
  private final Map<String, Function<JsonNode, Object>> hostFunctions;

  /** A platform thread, because QuickJS runs on the native stack. */
  private final ExecutorService thread;

  /** Confined to {@link #thread}. */
  private @Nullable QuickJs engine;

  /**
   * @param resource the script's file name, in the package of {@code owner}
   * @param hostFunctions global functions for the script by name; each receives the array of its
   *     arguments
   */
  public EmbeddedScript(
      Class<?> owner, String resource, Map<String, Function<JsonNode, Object>> hostFunctions) {
    this.owner = owner;
    this.resource = resource;
    this.hostFunctions = hostFunctions;
    this.thread =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(resource).factory());
  }

  /**
   * Calls a global function of the script.
   *
   * @throws IllegalStateException if the script throws or exceeds a limit
   */
  public <T> T call(Class<T> resultType, String function, Object... arguments) {
    String code = "weirJson(%s(...%s))".formatted(function, InternalJson.write(JSON, arguments));
    try {
      return InternalJson.read(
          JSON, thread.submit(() -> evaluate(requireEngine(), code)).get(), resultType);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the script " + resource + " failed", e.getCause());
    } catch (InterruptedException e) {
      throw WeirException.interrupted("The script " + resource + " was interrupted.", e);
    }
  }

  private QuickJs requireEngine() throws QuickJsException, InterruptedException {
    if (engine != null) {
      return engine;
    }
    QuickJs created;
    synchronized (LIFECYCLE) {
      created = QuickJs.Companion.create(Dispatchers.getUnconfined());
    }
    created.setMemoryLimit(MEMORY_BYTES_MAX);
    created.setMaxStackSize(STACK_BYTES_MAX);
    FunctionBinding<String> host = values -> callHost((String) values[0], (String) values[1]);
    created.defineBinding("weirHost", host);
    String bridge = BRIDGE.formatted(InternalJson.write(JSON, hostFunctions.keySet()));
    String unused = evaluate(created, bridge + BundledResources.text(owner, resource) + "\n;''");
    engine = created;
    return created;
  }

  private String callHost(String name, String arguments) {
    return InternalJson.write(
        JSON, hostFunctions.get(name).apply(InternalJson.readTree(JSON, arguments)));
  }

  private String evaluate(QuickJs quickJs, String code) throws InterruptedException {
    return (String)
        BuildersKt.runBlocking(
            EmptyCoroutineContext.INSTANCE,
            (scope, continuation) -> start(quickJs, code, continuation));
  }

  private @Nullable Object start(
      QuickJs quickJs, String code, Continuation<? super String> continuation) {
    try {
      return QuickJs_jniKt.evaluate(
          quickJs, code, Reflection.typeOf(String.class), resource, false, continuation);
    } catch (QuickJsException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Frees the engine in the background, after the pending calls. */
  @Override
  public synchronized void close() {
    if (!thread.isShutdown()) {
      thread.execute(this::free);
      thread.shutdown();
    }
  }

  private void free() {
    synchronized (LIFECYCLE) {
      if (engine != null) {
        engine.close();
      }
    }
  }
}
