package dev.weir.contracts.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The Javadoc comments of one source file, each as a single line with Markdown code spans. */
public final class SourceJavadoc {
  private final Map<String, String> comments = new HashMap<>();

  private SourceJavadoc() {}

  /** Parses the source of a top-level type in the given Maven module. */
  public static SourceJavadoc of(Path module, Class<?> type) throws IOException {
    Path source = module.resolve("src/main/java/" + type.getName().replace('.', '/') + ".java");
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    SourceJavadoc javadoc = new SourceJavadoc();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(source));
      for (CompilationUnitTree unit : task.parse()) {
        for (Tree declaration : unit.getTypeDecls()) {
          javadoc.collect(Trees.instance(task), new TreePath(new TreePath(unit), declaration), "");
        }
      }
    }
    return javadoc;
  }

  /** Returns the comment of a type. Fails the test if there is none. */
  public String comment(Class<?> type) {
    return require(type.getSimpleName());
  }

  /** Returns the comment of a field or method. Fails the test if there is none. */
  public String comment(Class<?> type, String member) {
    return require(type.getSimpleName() + "." + member);
  }

  /** Returns the comment of a field or method, if it has one. */
  public Optional<String> find(Class<?> type, String member) {
    return Optional.ofNullable(comments.get(type.getSimpleName() + "." + member));
  }

  private String require(String name) {
    String comment = comments.get(name);
    if (comment == null) {
      throw new AssertionError(name + " needs a Javadoc comment for the reference page");
    }
    return comment;
  }

  private void collect(Trees trees, TreePath path, String owner) {
    String name =
        switch (path.getLeaf()) {
          case ClassTree type -> type.getSimpleName().toString();
          case MethodTree method -> owner + "." + method.getName();
          case VariableTree field -> owner + "." + field.getName();
          default -> "";
        };
    String comment = trees.getDocComment(path);
    if (comment != null) {
      comments.put(
          name, comment.strip().replaceAll("\\s+", " ").replaceAll("\\{@code ([^}]*)}", "`$1`"));
    }
    if (path.getLeaf() instanceof ClassTree type) {
      type.getMembers().forEach(member -> collect(trees, new TreePath(path, member), name));
    }
  }
}
