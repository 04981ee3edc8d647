package dev.weir.web;

import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.config.WebConfig;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.dashboard.PreviewService;
import dev.weir.web.draft.DraftService;
import dev.weir.web.draft.ProposalService;
import java.util.Map;

/** The services that prepare changes to managed content without applying them. */
public record ChangeServices(
    DraftService drafts, ProposalService proposals, PreviewService previews) {

  static ChangeServices create(
      WebConfig config, WebNode.Ports ports, SharedServices shared, ContentServices content) {
    DraftService drafts =
        new DraftService(
            shared.repository(),
            Map.of(
                ContentKind.DASHBOARD, content.dashboards().service()::put,
                ContentKind.MODEL, content.models()::put,
                ContentKind.NOTEBOOK, content.notebooks()::put,
                ContentKind.REPORT, content.reports().service()::put),
            content.notebooks().collaboration()::flush);
    return new ChangeServices(
        drafts,
        new ProposalService(
            drafts,
            shared.settings()::load,
            new SecretFolder(config.secrets()),
            shared.users(),
            ports.audit()),
        new PreviewService(
            ports.gateway(), shared.catalog(), content.dashboards(), shared.content().health()));
  }
}
