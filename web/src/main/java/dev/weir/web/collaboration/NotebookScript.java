package dev.weir.web.collaboration;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.BundledResources;
import dev.weir.database.notebook.NotebookDocument;
import dev.weir.database.notebook.NotebookEdit;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Engine;
import org.graalvm.polyglot.HostAccess;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;
import org.graalvm.polyglot.proxy.ProxyArray;
import org.graalvm.polyglot.proxy.ProxyExecutable;
import org.jspecify.annotations.Nullable;

/**
 * Runs the web UI's code for reading and writing notebooks as Yjs documents ({@code server.ts}) in
 * an embedded JavaScript engine. The script can access only its arguments, not files, the network
 * or Java classes. Loading it takes seconds, once per instance. Thread-safe; calls run one at a
 * time.
 */
final class NotebookScript implements AutoCloseable {
  private static final String SCRIPT = "notebook.js";

  /**
   * Holds the JavaScript engine, which all instances share so that the script is parsed only once.
   * Must be initialized on a thread created by {@link #thread}.
   */
  private static final class Shared {
    static final Engine ENGINE =
        Engine.newBuilder("js").option("engine.WarnInterpreterOnly", "false").build();
  }

  /** Maximum number of parsed documents cached in the script. */
  private static final int CACHED_MAX = 50;

  private final ExecutorService runner = Executors.newSingleThreadExecutor(NotebookScript::thread);

  /**
   * Maps the ID of each document that the script has cached to the number of the last edit applied
   * to it, in least-recently-used order.
   */
  private final Map<String, Long> cached = new LinkedHashMap<>(16, 0.75f, true);

  private @Nullable Value functions;

  /**
   * The contents of a document.
   *
   * @param spec the notebook's spec as JSON
   * @param resolvingEdit an edit that must be applied first to resolve conflicts between concurrent
   *     changes, or null
   */
  record Contents(String spec, byte @Nullable [] resolvingEdit) {}

  /**
   * The result of applying a change made outside of collaborative editing to a Yjs document.
   *
   * @param edit the resulting edit; null if the document already matches
   * @param state the document's state including the edit
   */
  record Change(byte @Nullable [] edit, byte[] state) {}

  /**
   * Creates a platform thread whose context class loader lets the engine discover the JavaScript
   * language.
   */
  private static Thread thread(Runnable work) {
    Thread thread = Thread.ofPlatform().daemon().name("notebooks").unstarted(work);
    thread.setContextClassLoader(Engine.class.getClassLoader());
    return thread;
  }

  /** Starts loading the script in the background. */
  void prepare() {
    runner.execute(this::functions);
  }

  /** Creates a new document from a notebook spec. */
  byte[] create(String spec) {
    return call(script -> bytes(script.invokeMember("begin", spec)));
  }

  /**
   * Checks that the bytes are a valid Yjs update.
   *
   * @throws WeirException BAD_REQUEST otherwise
   */
  void check(byte[] edit) {
    try {
      Object unused = call(script -> script.invokeMember("check", ByteBuffer.wrap(edit)).isNull());
    } catch (PolyglotException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The edit is not a valid Yjs update.",
          "Send edits in the Yjs binary update format.",
          e);
    }
  }

  /** Returns the contents of a document after applying all its edits. */
  Contents read(NotebookDocument document) {
    return call(
        script -> {
          cache(script, document);
          Value read = script.invokeMember("read", document.id());
          Value resolvingEdit = read.getMember("settling");
          if (!resolvingEdit.isNull()) {
            // Evict the cached document, which now contains an edit that is not stored yet.
            evict(script, document.id());
          }
          return new Contents(read.getMember("spec").asString(), bytesOrNull(resolvingEdit));
        });
  }

  /** Encodes the whole document as a single update. */
  byte[] state(NotebookDocument document) {
    return call(
        script -> {
          cache(script, document);
          return bytes(script.invokeMember("state", document.id()));
        });
  }

  /**
   * Computes the edit that makes a document match a spec.
   *
   * @param parts the document's state and edits
   * @param spec the notebook's spec as JSON
   */
  Change change(List<byte[]> parts, String spec) {
    return call(
        script -> {
          Value change = script.invokeMember("change", array(parts), spec);
          return new Change(
              bytesOrNull(change.getMember("edit")), bytes(change.getMember("state")));
        });
  }

  private void cache(Value script, NotebookDocument document) {
    Long last = cached.get(document.id());
    if (last != null && last >= document.stateEdit() && last <= document.lastEdit()) {
      List<byte[]> later =
          document.edits().stream()
              .filter(edit -> edit.number() > last)
              .map(NotebookEdit::content)
              .toList();
      Value unused = script.invokeMember("add", document.id(), array(later));
    } else {
      Value unused = script.invokeMember("hold", document.id(), array(document.updates()));
    }
    cached.put(document.id(), document.lastEdit());
    if (cached.size() > CACHED_MAX) {
      Iterator<String> oldest = cached.keySet().iterator();
      evict(script, oldest.next());
    }
  }

  private void evict(Value script, String document) {
    cached.remove(document);
    Value unused = script.invokeMember("forget", document);
  }

  private static ProxyArray array(List<byte[]> parts) {
    return ProxyArray.fromList(
        new ArrayList<Object>(parts.stream().map(ByteBuffer::wrap).toList()));
  }

  private static byte[] bytes(Value array) {
    return Objects.requireNonNull(bytesOrNull(array));
  }

  private static byte @Nullable [] bytesOrNull(Value array) {
    if (array.isNull()) {
      return null;
    }
    byte[] bytes = new byte[array.getMember("byteLength").asInt()];
    array
        .getMember("buffer")
        .readBuffer(array.getMember("byteOffset").asInt(), bytes, 0, bytes.length);
    return bytes;
  }

  /** Runs {@code work} on the script thread and rethrows its runtime exceptions. */
  private <T> T call(Function<Value, T> work) {
    try {
      return runner.submit(() -> work.apply(functions())).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new IllegalStateException("the notebook script failed", e.getCause());
    } catch (InterruptedException e) {
      throw WeirException.interrupted("Processing the notebook was interrupted.", e);
    }
  }

  private Value functions() {
    if (functions == null) {
      functions = load();
    }
    return functions;
  }

  private static Value load() {
    HostAccess access = HostAccess.newBuilder().allowBufferAccess(true).build();
    Context context =
        Context.newBuilder("js").engine(Shared.ENGINE).allowHostAccess(access).build();
    SecureRandom secureRandom = new SecureRandom();
    ProxyExecutable random = arguments -> secureRandom.nextInt();
    ProxyExecutable decode =
        arguments -> text(arguments[0], arguments[1].asInt(), new byte[arguments[2].asInt()]);
    ProxyExecutable encode =
        arguments -> ByteBuffer.wrap(arguments[0].asString().getBytes(StandardCharsets.UTF_8));
    Value global = context.getBindings("js");
    global.putMember("weirRandom", random);
    global.putMember("weirDecode", decode);
    global.putMember("weirEncode", encode);
    context.eval(
        Source.newBuilder("js", BundledResources.text(NotebookScript.class, SCRIPT), SCRIPT)
            .buildLiteral());
    return global.getMember("weirNotebook");
  }

  private static String text(Value buffer, int from, byte[] bytes) {
    if (bytes.length > 0) {
      buffer.readBuffer(from, bytes, 0, bytes.length);
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("the notebook document contains invalid UTF-8", e);
    }
  }

  @Override
  public void close() {
    runner.shutdownNow();
  }
}
