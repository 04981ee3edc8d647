package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The payload format of a webhook. */
public enum WebhookType {
  /** A JSON object with all details, including the report file. */
  @JsonProperty("Json")
  JSON,
  /** A Slack incoming webhook, or a compatible service such as Mattermost. */
  @JsonProperty("Slack")
  SLACK,
  /** A Microsoft Teams workflow that posts an adaptive card. */
  @JsonProperty("Teams")
  TEAMS
}
