package dev.weir.worker.report;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A local SMTP server that rejects some addresses, as real servers do. */
final class TestingMailServer implements AutoCloseable {
  private final ServerSocket socket;
  private final List<String> taken = new CopyOnWriteArrayList<>();
  private final List<String> logins = new CopyOnWriteArrayList<>();
  private final Map<String, String> replies = new ConcurrentHashMap<>();
  private volatile String extension = "HELP";

  TestingMailServer() throws IOException {
    socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Thread unused = Thread.ofVirtual().start(this::serve);
  }

  URI address() {
    return URI.create("smtp://127.0.0.1:" + socket.getLocalPort() + "?tls=none");
  }

  /** Returns the accepted RCPT commands. */
  List<String> acceptedRecipients() {
    return taken;
  }

  /** Returns the mechanism and the decoded initial response of each AUTH command. */
  List<String> logins() {
    return logins;
  }

  /** Sets the extension advertised in the EHLO reply. */
  void offer(String replacement) {
    extension = replacement;
  }

  /** Sets the reply to a command; "." is the end of the message. */
  void reply(String command, String reply) {
    replies.put(command, reply);
  }

  private void serve() {
    while (!socket.isClosed()) {
      try (Socket client = socket.accept()) {
        handleSession(client);
      } catch (IOException e) {
        // The client did not wait for the QUIT reply, or the server was closed.
      }
    }
  }

  private void handleSession(Socket client) throws IOException {
    BufferedReader in =
        new BufferedReader(
            new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
    OutputStream out = client.getOutputStream();
    writeLine(out, "220 ready");
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String command = line.toUpperCase(Locale.ROOT);
      String verb = command.split(" ", 2)[0];
      if (verb.equals("EHLO")) {
        writeLine(out, "250-hello\r\n250 " + extension);
      } else if (verb.equals("AUTH")) {
        String[] words = line.split(" ", 3);
        logins.add(
            words[1]
                + " "
                + new String(Base64.getDecoder().decode(words[2]), StandardCharsets.UTF_8));
        writeLine(out, replies.getOrDefault(verb, "235 ok"));
      } else if (replies.containsKey(verb)) {
        writeLine(out, replies.get(verb));
      } else if (command.startsWith("RCPT") && line.contains("gone@")) {
        writeLine(out, "550 no such user");
      } else if (command.startsWith("RCPT") && line.contains("busy@")) {
        writeLine(out, "450 try again later");
      } else if (command.equals("DATA")) {
        writeLine(out, "354 go on");
        while (!".".equals(in.readLine())) {
          // Discard the message body.
        }
        writeLine(out, replies.getOrDefault(".", "250 taken"));
      } else {
        if (command.startsWith("RCPT")) {
          taken.add(line);
        }
        writeLine(out, command.equals("QUIT") ? "221 bye" : "250 ok");
      }
    }
  }

  private static void writeLine(OutputStream out, String line) throws IOException {
    out.write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    out.flush();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
