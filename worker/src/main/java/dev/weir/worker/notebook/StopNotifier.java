package dev.weir.worker.notebook;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.database.content.ContentSummary;
import dev.weir.queue.Job;
import dev.weir.worker.report.AccountMail;
import dev.weir.worker.report.ReportDeliveryConfig;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Emails the owner and authors of a notebook whose runs have lost a permission. Thread-safe. */
public final class StopNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(StopNotifier.class);

  private final UserDirectory users;
  private final ReportDeliveryConfig settings;
  private final AccountMail mail;

  public StopNotifier(UserDirectory users, ReportDeliveryConfig settings) {
    this.users = users;
    this.settings = settings;
    this.mail = new AccountMail(settings);
  }

  /** A failed delivery is only logged, so that it does not replace the failure of the run. */
  void send(Job job, ContentSummary notebook, String reason) {
    if (settings.mailServer() == null) {
      return;
    }
    String slug = notebook.key().slug();
    String text = reason + "\n\nRun history: " + settings.publicUrl() + "/notebooks/" + slug + "\n";
    Set<String> userIds = new LinkedHashSet<>(notebook.authorship().userIds());
    userIds.add(job.principalId());
    for (String id : userIds) {
      try {
        users
            .findEmail(job.tenant(), id)
            .ifPresent(address -> mail.send(address, "Failed: notebook " + slug, text));
      } catch (WeirException e) {
        LOG.atWarn()
            .addKeyValue("job", job.id())
            .addKeyValue("reason", e.getMessage())
            .log("failed to send the notebook failure notification");
      }
    }
  }
}
