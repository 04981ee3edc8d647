import org.codelibs.opensearch.runner.OpenSearchRunner;

/** Runs until its input ends, as it does with the test that started it. */
void main(String[] arguments) throws IOException {
  OpenSearchRunner runner = new OpenSearchRunner();
  // Otherwise it takes ports of one range alone.
  runner.setMaxHttpPort(-1);
  // A request limit that tests can reach, and a zone for the test of allocation awareness.
  runner.onBuild(
      (node, settings) ->
          settings.put("http.max_content_length", "1mb").put("node.attr.zone", "a"));
  runner.build(arguments);
  System.in.transferTo(OutputStream.nullOutputStream());
}
