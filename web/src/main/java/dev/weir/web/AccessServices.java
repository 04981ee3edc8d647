package dev.weir.web;

import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.session.GuestTokenRepository;
import dev.weir.database.session.SessionRepository;
import dev.weir.web.embed.GuestService;
import dev.weir.web.session.SessionService;
import dev.weir.web.session.SingleSignOnService;
import dev.weir.web.session.ViewAsService;
import dev.weir.web.token.TokenService;
import dev.weir.web.user.SignInLinkService;
import java.time.InstantSource;

/** The services that authenticate users and guests. */
public record AccessServices(
    SessionService sessions,
    SingleSignOnService singleSignOn,
    TokenService tokens,
    GuestService guests,
    ViewAsService viewAs,
    TeamDirectory teams,
    SignInLinkService signInLinks) {

  static AccessServices create(WebConfig config, WebNode.Ports ports, SharedServices shared) {
    AuditLog audit = ports.audit();
    InstantSource clock = shared.clock();
    SessionRepository stored = new SessionRepository(ports.database());
    SessionService sessions =
        new SessionService(stored, ports.authenticator(), audit, config, shared.settings(), clock);
    return new AccessServices(
        sessions,
        new SingleSignOnService(ports.meta(), shared.settings(), sessions, audit),
        new TokenService(shared.meta(), audit),
        new GuestService(
            new GuestTokenRepository(ports.database()),
            new DashboardLoader(shared.dashboards()),
            shared.users(),
            audit,
            config.publicUrl(),
            clock),
        new ViewAsService(shared.users(), audit, clock),
        new TeamDirectory(shared.meta()),
        new SignInLinkService(
            config,
            new SignInLinkService.Ports(
                shared.meta(), ports.database(), sessions, ports.mailer(), audit),
            clock));
  }
}
