package dev.weir.worker.report;

import dev.weir.crds.report.MailRecipient;
import dev.weir.crds.report.Recipient;
import dev.weir.database.report.Subscriber;
import dev.weir.database.report.SubscriberState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One message to one destination.
 *
 * @param key unique among the report's deliveries
 * @param recipient the recipient entry from which the delivery derives
 * @param address the email address; null for a webhook or bucket
 * @param subscriber the user, if the report names a user instead of an address
 */
record Delivery(
    String key, Recipient recipient, @Nullable String address, @Nullable Subscriber subscriber) {

  /**
   * Returns one delivery for each email address, webhook and bucket of a report, and for each user
   * who is subscribed.
   */
  static List<Delivery> of(List<Recipient> recipients, List<Subscriber> subscribers) {
    Map<String, Subscriber> pending = new HashMap<>();
    subscribers.stream()
        .filter(subscriber -> subscriber.state() == SubscriberState.SUBSCRIBED)
        .forEach(subscriber -> pending.put(subscriber.name(), subscriber));
    List<Delivery> all = new ArrayList<>();
    for (int i = 0; i < recipients.size(); i++) {
      Recipient recipient = recipients.get(i);
      MailRecipient mail = recipient.mail();
      if (mail == null) {
        all.add(new Delivery(String.valueOf(i), recipient, null, null));
        continue;
      }
      for (int j = 0; j < mail.to().size(); j++) {
        all.add(new Delivery(i + "." + j, recipient, mail.to().get(j), null));
      }
      for (int j = 0; j < mail.users().size(); j++) {
        Subscriber subscriber = pending.remove(mail.users().get(j));
        if (subscriber != null) {
          all.add(new Delivery(i + ".u" + j, recipient, subscriber.address(), subscriber));
        }
      }
    }
    return all;
  }
}
