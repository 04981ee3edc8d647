package dev.weir.web.server;

import dev.weir.web.WebNode;
import dev.weir.web.connection.ConnectionService;
import dev.weir.web.role.RoleChecker;
import dev.weir.web.session.ViewAsService;
import dev.weir.web.user.DirectoryService;
import dev.weir.web.user.InvitationService;
import dev.weir.web.user.UserService;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Exposes the services of the administration pages as CDI beans. */
@Singleton
public class AdministrationBeans {
  @Produces
  @Singleton
  UserService users(WebNode node) {
    return node.administration().users();
  }

  @Produces
  @Singleton
  InvitationService invitations(WebNode node) {
    return node.administration().invitations();
  }

  @Produces
  @Singleton
  DirectoryService directory(WebNode node) {
    return node.administration().directory();
  }

  @Produces
  @Singleton
  RoleChecker roleChecker(WebNode node) {
    return node.administration().roleChecker();
  }

  @Produces
  @Singleton
  ConnectionService connections(WebNode node) {
    return node.administration().connections();
  }

  @Produces
  @Singleton
  ViewAsService viewAs(WebNode node) {
    return node.administration().viewAs();
  }
}
