package dev.weir.worker.report;

import dev.weir.crds.report.MailRecipient;
import dev.weir.crds.report.Recipient;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One message to one address.
 *
 * @param key tells it from the others of the report
 * @param recipient that it belongs to
 * @param address of a mail; null: none
 */
record Delivery(String key, Recipient recipient, @Nullable String address) {

  /** One delivery for each address, webhook and bucket of a report. */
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
