package dev.weir.web.draft;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URL;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.eclipse.jgit.transport.http.HttpConnectionFactory;
import org.eclipse.jgit.transport.http.JDKHttpConnection;

/** Opens the HTTP connections of a Git operation, and limits the bytes that they read together. */
final class LimitedConnections implements HttpConnectionFactory {
  private long remainingBytes;
  private int lastStatus;

  LimitedConnections(long bytesMax) {
    this.remainingBytes = bytesMax;
  }

  /** Returns the HTTP status of the last request; 0 if it had no response. */
  int lastStatus() {
    return lastStatus;
  }

  boolean isExceeded() {
    return remainingBytes < 0;
  }

  @Override
  public HttpConnection create(URL url) throws IOException {
    return create(url, Proxy.NO_PROXY);
  }

  @Override
  public HttpConnection create(URL url, Proxy proxy) throws IOException {
    lastStatus = 0;
    return new JDKHttpConnection(url, proxy) {
      @Override
      public int getResponseCode() throws IOException {
        lastStatus = super.getResponseCode();
        return lastStatus;
      }

      @Override
      public InputStream getInputStream() throws IOException {
        return new CountingStream(super.getInputStream());
      }
    };
  }

  private final class CountingStream extends FilterInputStream {
    CountingStream(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = in.read(buffer, offset, length);
      remainingBytes -= Math.max(count, 0);
      if (isExceeded()) {
        throw new IOException("the response is too large");
      }
      return count;
    }
  }
}
