package dev.weir.web;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.queue.Coordination;
import dev.weir.web.catalog.CatalogAccess;
import dev.weir.web.mail.Mailer;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;

/** The web component, which consists of six groups of services. Thread-safe. */
public final class WebNode implements AutoCloseable {
  private final ContentServices content;
  private final DataServices data;
  private final LibraryServices library;
  private final AccessServices access;
  private final AdminServices admin;
  private final ChangeServices changes;
  private final AtomicBoolean closed = new AtomicBoolean();

  private WebNode(WebConfig config, Ports ports) {
    SharedServices shared = SharedServices.create(config, ports, InstantSource.system());
    this.content = ContentServices.create(config, ports, shared);
    this.data = DataServices.create(ports, shared);
    this.library = LibraryServices.create(config, ports, shared, content);
    this.changes = ChangeServices.create(config, ports, shared, content);
    this.access = AccessServices.create(config, ports, shared);
    this.admin = AdminServices.create(config, ports, shared);
  }

  /**
   * The dependencies of the web component. The caller closes them.
   *
   * @param gateway runs queries with the calling user's privileges
   * @param guard authorizes access to stored output
   * @param authenticator resolves tokens to users
   * @param meta the meta service, which determines what a principal can access
   * @param catalog reads table and view metadata with the service's own privileges
   * @param database the metadata DB
   * @param coordination jobs, locks and messaging between web servers
   * @param audit the audit log
   * @param cache holds thumbnails, exports and report images
   * @param mailer sends invitations and sign-in links
   */
  public record Ports(
      QueryGateway gateway,
      OutputGuard guard,
      Authenticator authenticator,
      MetaServiceBlockingStub meta,
      CatalogAccess catalog,
      MetadataDatabase database,
      Coordination coordination,
      AuditLog audit,
      SharedCache cache,
      Mailer mailer) {

    /** Creates the dependencies of a web component that sends no email. */
    public Ports(
        QueryGateway gateway,
        OutputGuard guard,
        Authenticator authenticator,
        MetaServiceBlockingStub meta,
        CatalogAccess catalog,
        MetadataDatabase database,
        Coordination coordination,
        AuditLog audit,
        SharedCache cache) {
      this(
          gateway,
          guard,
          authenticator,
          meta,
          catalog,
          database,
          coordination,
          audit,
          cache,
          Mailer.NONE);
    }
  }

  /** Creates and wires the services. */
  public static WebNode start(WebConfig config, Ports ports) {
    return new WebNode(config, ports);
  }

  public ContentServices content() {
    return content;
  }

  public DataServices data() {
    return data;
  }

  public LibraryServices library() {
    return library;
  }

  public AccessServices access() {
    return access;
  }

  public ChangeServices changes() {
    return changes;
  }

  public AdminServices admin() {
    return admin;
  }

  /** Stops the background work of the services. Idempotent. */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    access.signInLinks().close();
    data.uses().close();
    library.search().close();
    library.trash().close();
    content.thumbnails().close();
    content.notebooks().collaboration().close();
  }
}
