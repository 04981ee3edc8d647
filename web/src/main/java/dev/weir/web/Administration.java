package dev.weir.web;

import dev.weir.contracts.meta.UserDirectory;
import dev.weir.database.session.InvitationRepository;
import dev.weir.web.catalog.MetaServiceInvoker;
import dev.weir.web.connection.ConnectionService;
import dev.weir.web.role.RoleChecker;
import dev.weir.web.session.ViewAsService;
import dev.weir.web.user.DirectoryService;
import dev.weir.web.user.InvitationService;
import dev.weir.web.user.UserService;
import java.time.InstantSource;

/** The services behind the administration pages. */
public record Administration(
    UserService users,
    InvitationService invitations,
    DirectoryService directory,
    RoleChecker roleChecker,
    ConnectionService connections,
    ViewAsService viewAs) {
  static Administration create(WebNode.Ports ports, String publicUrl, InstantSource clock) {
    MetaServiceInvoker meta = new MetaServiceInvoker(ports.meta());
    return new Administration(
        new UserService(meta, ports.database(), ports.audit(), clock),
        new InvitationService(
            meta, new InvitationRepository(ports.database()), ports.audit(), publicUrl, clock),
        new DirectoryService(meta),
        new RoleChecker(meta, ports.gateway()),
        new ConnectionService(ports.gateway()),
        new ViewAsService(new UserDirectory(ports.meta()), ports.audit(), clock));
  }
}
