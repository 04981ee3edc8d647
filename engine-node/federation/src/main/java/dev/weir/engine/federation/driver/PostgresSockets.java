package dev.weir.engine.federation.driver;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Properties;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.SslMode;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.postgresql.ssl.LibPQFactory;
import org.postgresql.ssl.WrappedFactory;

/**
 * Socket factories that remove {@code TimeZone} from the PostgreSQL startup message, so that the
 * session uses the time zone configured for its role, database or server, as psql does.
 *
 * <p>The JDBC driver always sends the JVM's time zone and has no option to omit it. That value
 * overrides the configured time zone, which only a superuser could then look up. The factories are
 * public because the driver loads them by class name.
 */
public final class PostgresSockets {
  private static final int HEADER_BYTES = 8;
  private static final int PROTOCOL_MAJOR_VERSION = 3;

  private PostgresSockets() {}

  /** The socket factory for plain connections, and for the socket underneath TLS. */
  public static final class Plain extends SocketFactory {
    private final Properties properties;

    public Plain(Properties properties) {
      this.properties = properties;
    }

    @Override
    public Socket createSocket() {
      PostgresMessageLimit limit = new PostgresMessageLimit(properties);
      return new Socket() {
        @Override
        public InputStream getInputStream() throws IOException {
          return limit.apply(super.getInputStream());
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
          return new StartupFilter(super.getOutputStream(), limit);
        }
      };
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
      return createSocket(InetAddress.getByName(host), port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
      return createSocket(host, port, null, 0);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
        throws IOException {
      return createSocket(InetAddress.getByName(host), port, local, localPort);
    }

    @Override
    public Socket createSocket(
        InetAddress host, int port, @Nullable InetAddress local, int localPort) throws IOException {
      Socket socket = createSocket();
      try {
        socket.bind(new InetSocketAddress(local, localPort));
        socket.connect(new InetSocketAddress(host, port));
        return socket;
      } catch (IOException e) {
        socket.close();
        throw e;
      }
    }
  }

  /** The TLS factory, which verifies certificates as {@code sslmode} requires. */
  public static final class Tls extends WrappedFactory {
    private final Properties properties;

    public Tls(Properties properties) throws SQLException {
      // Without sslrootcert, the driver's factory would read the CAs from the home directory.
      boolean usesSystemCas =
          SslMode.of(properties).verifyCertificate()
              && properties.getProperty("sslrootcert") == null;
      this.factory =
          usesSystemCas ? new DefaultJavaSSLFactory(properties) : new LibPQFactory(properties);
      this.properties = properties;
    }

    @Override
    public Socket createSocket(Socket socket, String host, int port, boolean autoClose)
        throws IOException {
      PostgresMessageLimit limit = new PostgresMessageLimit(properties);
      return new ForwardingSslSocket(
          (SSLSocket) super.createSocket(socket, host, port, autoClose)) {
        @Override
        public InputStream getInputStream() throws IOException {
          return limit.apply(super.getInputStream());
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
          return new StartupFilter(super.getOutputStream(), limit);
        }
      };
    }
  }

  /**
   * Rewrites the startup message. Relies on the driver writing each handshake message with a single
   * call.
   */
  private static final class StartupFilter extends FilterOutputStream {
    private final PostgresMessageLimit limit;
    private boolean started;

    StartupFilter(OutputStream out, PostgresMessageLimit limit) {
      super(out);
      this.limit = limit;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      // An encryption request consists of only a header, and may precede the startup message.
      if (started || length <= HEADER_BYTES) {
        out.write(bytes, offset, length);
        return;
      }
      started = true;
      ByteBuffer message = ByteBuffer.wrap(bytes, offset, length).slice();
      if (message.getInt(0) != length
          || message.getShort(Integer.BYTES) != PROTOCOL_MAJOR_VERSION) {
        out.write(bytes, offset, length);
        return;
      }
      limit.start();
      byte[] parameters = withoutTimeZone(bytes, offset + HEADER_BYTES, length - HEADER_BYTES);
      int size = HEADER_BYTES + parameters.length;
      out.write(
          ByteBuffer.allocate(size)
              .putInt(size)
              .putInt(message.getInt(Integer.BYTES))
              .put(parameters)
              .array());
    }

    /** Each name and value ends with a zero byte, and one more ends the list. */
    private static byte[] withoutTimeZone(byte[] bytes, int offset, int length) {
      String[] strings =
          new String(bytes, offset, length, StandardCharsets.ISO_8859_1).split("\0", -1);
      StringBuilder retained = new StringBuilder();
      for (int i = 0; i + 2 < strings.length; i += 2) {
        if (!strings[i].equals("TimeZone")) {
          retained.append(strings[i]).append('\0').append(strings[i + 1]).append('\0');
        }
      }
      return retained.append('\0').toString().getBytes(StandardCharsets.ISO_8859_1);
    }
  }
}
