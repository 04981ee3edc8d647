import org.codelibs.opensearch.runner.OpenSearchRunner;

/** Runs until standard input is closed, which happens when the parent test exits. */
void main(String[] arguments) throws IOException {
  OpenSearchRunner runner = new OpenSearchRunner();
  // Disable the runner's port limit; otherwise it accepts only ports in a fixed range.
  runner.setMaxHttpPort(-1);
  // Set a request size limit that tests can reach, and a zone for the allocation awareness test.
  runner.onBuild(
      (node, settings) ->
          settings.put("http.max_content_length", "1mb").put("node.attr.zone", "a"));
  runner.build(arguments);
  System.in.transferTo(OutputStream.nullOutputStream());
}
