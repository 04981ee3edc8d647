package dev.weir.queue.redis;

import static dev.weir.contracts.testing.TestingWait.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.queue.Claim;
import dev.weir.queue.Coordination;
import dev.weir.queue.Job;
import dev.weir.queue.JobEnd;
import dev.weir.queue.JobProgress;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a real Redis that is full, read-only, provider-managed, or restricted by an ACL. */
class RedisRestrictionsIT extends RedisDeploymentTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFinishAcceptedJobsOnceWhenMemoryIsFull(boolean redis7) throws Exception {
    // Given
    TestingRedis server = redis7 ? startInstalled() : start();
    Coordination coordination = open(server.config());
    JobQueue jobs = coordination.jobs();
    String first = jobs.submit(job()).id();
    String second = jobs.submit(job()).id();

    // When
    server.require("CONFIG SET maxmemory 1");

    // Then
    assertThatThrownBy(() -> jobs.submit(job())).hasMessageContaining("maxmemory");
    Claim claim = claim(jobs);
    assertThat(jobs.renew(claim, new JobProgress(50, "half", "page 2")))
        .isEqualTo(Claim.RenewalResult.HELD);
    assertThat(jobs.end(claim, new JobEnd.Succeeded("{}"))).isTrue();
    assertThat(jobs.find(first).orElseThrow())
        .extracting(Job::state, Job::attempt)
        .containsExactly(JobState.SUCCEEDED, 1);
    Claim cancelled = claim(jobs);
    jobs.cancel(second);
    assertThat(jobs.renew(cancelled, JobProgress.NONE)).isEqualTo(Claim.RenewalResult.STOPPING);
    assertThat(coordination.locks().tryLock("scheduler").orElseThrow().renew()).isTrue();
    awaitUnhealthy(open(server.config()), "maxmemory");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReportAReplica(boolean redis7) throws Exception {
    String[] settings = {"--replicaof", "127.0.0.1", Integer.toString(start().port())};
    TestingRedis replica = redis7 ? startInstalled(settings) : start(settings);

    awaitUnhealthy(open(replica.config()), "is a read-only replica");
  }

  @Test
  @Tag("long")
  void shouldRunJobsButReportAUserWithoutChannels() throws Exception {
    // Given a Redis 7 ACL user, who by default may not use any pub/sub channel
    TestingRedis server = startInstalled();
    server.require("ACL SETUSER weir on >PASSWORD ~* +@all");
    Coordination coordination = open(server.config().withOverrides("weir", "PASSWORD", null, ""));

    // When
    String id = coordination.jobs().submit(job()).id();

    // Then
    assertThat(claim(coordination.jobs()).job().id()).isEqualTo(id);
    awaitUnhealthy(coordination, "&{weir}:*");

    // And the client recovers when the user is granted access to the channels
    server.require("ACL SETUSER weir &{weir}:*");
    assertWorks(coordination);
  }

  @Test
  void shouldReportAUserWithoutScripts() throws Exception {
    TestingRedis server = startInstalled();
    server.require("ACL SETUSER weir on >PASSWORD ~* &* +@all -@scripting");

    awaitUnhealthy(
        open(server.config().withOverrides("weir", "PASSWORD", null, "")), "grant the ACL rules");
  }

  @Test
  void shouldWarnAboutPersistenceOnlyWhereItCanBeConfigured() throws Exception {
    Coordination own = open(start("--appendonly", "no").config());
    TestingRedis managed =
        start(
            "--appendonly",
            "no",
            "--maxmemory-policy",
            "volatile-lru",
            "--rename-command",
            "CONFIG",
            "");

    until("it warns", () -> own.backendStatus().orElseThrow().detail().contains("appendonly"));
    assertWorks(open(managed.config()));
  }
}
