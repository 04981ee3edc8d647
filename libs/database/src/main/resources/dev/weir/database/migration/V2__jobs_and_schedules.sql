-- Jobs, locks, and when stored objects run by themselves. Times are milliseconds since 1970 by the clock of the database.

-- turn: jobs of one priority start in its order; it shares the workers among those who wait.
-- lease: of the worker that has the job, until lease_until; a worker that lost it changes nothing any more.
-- checkpoint: what the next attempt is told by the one before.
CREATE TABLE job (
  id            VARCHAR(40)   NOT NULL,
  tenant        VARCHAR(63)   NOT NULL,
  principal     VARCHAR(128)  NOT NULL,
  kind          VARCHAR(32)   NOT NULL,
  subject       VARCHAR(600)  NOT NULL,
  job_key       VARCHAR(700)  NOT NULL,
  priority      INTEGER       NOT NULL,
  turn          BIGINT        NOT NULL,
  state         VARCHAR(16)   NOT NULL,
  attempt       INTEGER       NOT NULL,
  attempts_max  INTEGER       NOT NULL,
  arguments     ${text}       NOT NULL,
  percent_done  DOUBLE PRECISION NOT NULL,
  progress      VARCHAR(600)  NOT NULL,
  checkpoint    ${text},
  result        ${text},
  failure       ${text},
  worker        VARCHAR(128),
  lease         VARCHAR(64),
  lease_until   BIGINT,
  stopping      INTEGER       NOT NULL,
  created_at    BIGINT        NOT NULL,
  due_at        BIGINT        NOT NULL,
  started_at    BIGINT,
  ended_at      BIGINT,
  CONSTRAINT job_id PRIMARY KEY (id),
  CONSTRAINT job_once UNIQUE (tenant, job_key)
);
CREATE INDEX job_by_state ON job (state, due_at);
CREATE INDEX job_by_tenant ON job (tenant, id);
CREATE INDEX job_by_end ON job (ended_at);

CREATE TABLE held_lock (
  name        VARCHAR(200)  NOT NULL,
  holder      VARCHAR(64)   NOT NULL,
  held_until  BIGINT        NOT NULL,
  CONSTRAINT held_lock_key PRIMARY KEY (name)
);

-- What became of the schedule of an object. The schedule itself is in the object.
-- definition: the schedule that next_at was worked out for. snapshots: of the tables that it waits for, as last seen.
CREATE TABLE schedule_state (
  tenant      VARCHAR(63)   NOT NULL,
  kind        VARCHAR(16)   NOT NULL,
  slug        VARCHAR(510)  NOT NULL,
  definition  ${text}       NOT NULL,
  next_at     BIGINT,
  snapshots   ${text},
  last_job    VARCHAR(40),
  CONSTRAINT schedule_state_key PRIMARY KEY (tenant, kind, slug)
);

-- The last run of a notebook that came to its end, with its results.
CREATE TABLE notebook_run (
  tenant      VARCHAR(63)   NOT NULL,
  slug        VARCHAR(510)  NOT NULL,
  job         VARCHAR(40)   NOT NULL,
  owner       VARCHAR(128)  NOT NULL,
  state       VARCHAR(16)   NOT NULL,
  started_at  BIGINT        NOT NULL,
  ended_at    BIGINT        NOT NULL,
  failure     VARCHAR(2000),
  document    ${text}       NOT NULL,
  CONSTRAINT notebook_run_key PRIMARY KEY (tenant, slug)
);
