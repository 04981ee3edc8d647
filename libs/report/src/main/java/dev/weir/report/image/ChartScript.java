package dev.weir.report.image;

import com.dokar.quickjs.QuickJs;
import com.dokar.quickjs.QuickJsException;
import com.dokar.quickjs.QuickJs_jniKt;
import com.dokar.quickjs.binding.FunctionBinding;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.weir.contracts.files.BundledResources;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlin.jvm.internal.Reflection;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.Dispatchers;
import org.jspecify.annotations.Nullable;

/**
 * Runs the web UI's chart code in an embedded QuickJS engine. The script can access only its JSON
 * input, text measurements and locale data, not files, the network or Java classes. Confined to the
 * thread that loaded it.
 */
final class ChartScript {
  private static final String SCRIPT = "pictures.js";

  /**
   * Memory limit of the script engine, enough for any realistic chart. A script that exceeds it is
   * assumed to be in an infinite loop.
   */
  private static final long MEMORY_BYTES_MAX = 512L << 20;

  /**
   * Stack limit of QuickJS: half of a Java thread's default stack, on which QuickJS runs. With the
   * QuickJS default, deeply nested Markdown overflows the thread's stack and crashes the process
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
      globalThis.weirAscii = (json) =>
        json.replace(/[^ -~]/g, (c) => '\\\\u' + c.charCodeAt(0).toString(16).padStart(4, '0'));
      globalThis.weirMeasure = (text, size, bold) =>
        weirWidth(weirAscii(JSON.stringify(String(text))), size, bold);
      globalThis.weirNumberSymbols = (locale, currency) =>
        JSON.parse(weirSymbolsJson(locale, currency));
      globalThis.weirTime = (locale, skeleton, millis) =>
        JSON.parse(weirTimeJson(locale, skeleton, millis));
      """;

  private final QuickJs engine;

  private ChartScript(QuickJs engine) {
    this.engine = engine;
  }

  /**
   * Loads the chart script into a new engine.
   *
   * @throws QuickJsException if the script fails to evaluate
   */
  static ChartScript load(Fonts fonts) throws QuickJsException {
    QuickJs engine = QuickJs.Companion.create(Dispatchers.getUnconfined());
    engine.setMemoryLimit(MEMORY_BYTES_MAX);
    engine.setMaxStackSize(STACK_BYTES_MAX);
    FunctionBinding<Double> measure =
        arguments ->
            fonts.width(
                PrintableCharacters.printable(decode((String) arguments[0])),
                ((Number) arguments[1]).doubleValue(),
                (boolean) arguments[2]);
    engine.defineBinding("weirWidth", measure);
    FunctionBinding<String> symbols =
        arguments -> encode(LocaleData.numberSymbols((String) arguments[0], (String) arguments[1]));
    engine.defineBinding("weirSymbolsJson", symbols);
    FunctionBinding<String> time =
        arguments ->
            encode(
                LocaleData.formatTime(
                    (String) arguments[0],
                    (String) arguments[1],
                    ((Number) arguments[2]).longValue()));
    engine.defineBinding("weirTimeJson", time);
    ChartScript script = new ChartScript(engine);
    String unused = script.evaluate(BRIDGE + BundledResources.text(Fonts.class, SCRIPT) + "\n;''");
    return script;
  }

  /** Renders the JSON input and returns the pages as JSON. */
  String pages(String input) {
    return evaluate("weirAscii(weirPages(" + encode(input) + "))");
  }

  private static String encode(Object value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static String decode(String json) {
    try {
      return JSON.readValue(json, String.class);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private String evaluate(String code) {
    try {
      return (String)
          BuildersKt.runBlocking(
              EmptyCoroutineContext.INSTANCE, (scope, continuation) -> start(code, continuation));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("chart rendering was interrupted", e);
    }
  }

  private @Nullable Object start(String code, Continuation<? super String> continuation) {
    try {
      return QuickJs_jniKt.evaluate(
          engine, code, Reflection.typeOf(String.class), SCRIPT, false, continuation);
    } catch (QuickJsException e) {
      throw new IllegalStateException(e);
    }
  }
}
