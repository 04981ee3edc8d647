package dev.weir.web;

import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.activity.BillReader;
import dev.weir.database.session.InvitationRepository;
import dev.weir.web.audit.AuditService;
import dev.weir.web.connection.ConnectionService;
import dev.weir.web.console.ClusterService;
import dev.weir.web.job.JobService;
import dev.weir.web.role.ModelExposure;
import dev.weir.web.role.RoleChecker;
import dev.weir.web.role.RoleService;
import dev.weir.web.user.DirectoryService;
import dev.weir.web.user.InvitationMail;
import dev.weir.web.user.InvitationService;
import dev.weir.web.user.ScheduleWarnings;
import dev.weir.web.user.ServiceUserService;
import dev.weir.web.user.UserService;
import java.util.stream.Stream;

/** The services behind the administration pages. */
public record AdminServices(
    UserService users,
    ServiceUserService serviceUsers,
    ScheduleWarnings scheduleWarnings,
    InvitationService invitations,
    DirectoryService directory,
    RoleService roles,
    RoleChecker roleChecker,
    ConnectionService connections,
    ClusterService clusters,
    JobService jobs,
    AuditService audit) {

  static AdminServices create(WebConfig config, WebNode.Ports ports, SharedServices shared) {
    MetaServiceCalls meta = shared.meta();
    AuditLog audit = ports.audit();
    InvitationRepository invitations = new InvitationRepository(ports.database());
    UserService users = new UserService(meta, ports.database(), audit, shared.clock());
    ModelExposure exposure = ModelExposure.of(meta, shared.models());
    BillReader bill = new BillReader(ports::database, ports.meta(), shared.clock());
    return new AdminServices(
        users,
        new ServiceUserService(meta, users, audit, shared.clock()),
        new ScheduleWarnings(shared.users(), shared.repository()),
        new InvitationService(
            meta,
            invitations,
            new InvitationMail(config.mailConfigured(), ports.mailer()),
            audit,
            config.publicUrl(),
            shared.clock()),
        new DirectoryService(meta),
        new RoleService(meta, audit, exposure),
        new RoleChecker(meta, ports.gateway(), exposure),
        new ConnectionService(ports.gateway()),
        new ClusterService(
            shared.settings(),
            ports.gateway(),
            caller -> bill.blocksAny(caller.tenant(), Stream.of(caller))),
        new JobService(ports.coordination().jobs(), shared.guard()),
        new AuditService(audit));
  }
}
