package dev.weir.worker.report;

import dev.weir.crds.report.MailRecipient;
import dev.weir.crds.report.Recipient;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One message to one destination.
 *
 * @param key unique among the report's deliveries
 * @param recipient the recipient entry from which the delivery derives
 * @param address the email address; null for a webhook or bucket
 */
record Delivery(String key, Recipient recipient, @Nullable String address) {

  /** Returns one delivery for each email address, webhook and bucket of a report. */
  static List<Delivery> of(List<Recipient> recipients) {
    List<Delivery> all = new ArrayList<>();
    for (int i = 0; i < recipients.size(); i++) {
      Recipient recipient = recipients.get(i);
      MailRecipient mail = recipient.mail();
      if (mail == null) {
        all.add(new Delivery(String.valueOf(i), recipient, null));
        continue;
      }
      for (int j = 0; j < mail.to().size(); j++) {
        String address = mail.to().get(j);
        all.add(new Delivery(i + "." + j, recipient, address));
      }
    }
    return all;
  }
}
