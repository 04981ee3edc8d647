-- The job queue of a warehouse. Each call is atomic, also in the append-only file. The cost of a job is dominated by the
-- number of Redis commands in this script.
--
-- KEYS[1] is the prefix of every key. ARGV[1] names the call and the remaining elements are its arguments; '' means null.
--
-- job:ID                      a hash of the job's non-empty fields
-- keys:TENANT                 a hash from idempotency key to job ID
--
-- The other keys are sorted sets of job IDs:
-- jobs:TENANT[:PRINCIPAL]     all jobs, by ID
-- queued:TENANT[:PRINCIPAL]   queued jobs, due or not, by turn
-- later                       jobs that are not due yet, by due time
-- ready:KIND                  due jobs, by priority and turn
-- since                       due jobs of all kinds, by due time
-- leases                      running jobs, by lease expiration
-- ended:TENANT                finished jobs, by end time

local root = KEYS[1]
local clock = redis.call('TIME')
local now = clock[1] * 1000 + math.floor(clock[2] / 1000)

-- Scores are exact up to 2^53, which allows 2^40 turns for each of 8,000 priorities.
local TURNS = 2 ^ 40
local PRIORITY_MAX = 4000

-- The maximum number of jobs that one call examines, because a script blocks Redis.
local STEPS = 500

-- Builds a key suffix. The length prefix keeps it unambiguous if the tenant or principal contains a colon.
local function of(tenant, principal)
  return #tenant .. ':' .. tenant .. (principal == '' and '' or ':' .. principal)
end

-- At maxmemory, Redis refuses a script only if its first write can allocate memory. Calls that process accepted jobs
-- therefore begin with a deletion; only submit and adopt are refused.
local function allowAtMaxmemory()
  redis.call('DEL', root .. 'none')
end

local function load(id)
  local flat = redis.call('HGETALL', root .. 'job:' .. id)
  if #flat == 0 then return nil end
  local job = {}
  for i = 1, #flat, 2 do job[flat[i]] = flat[i + 1] end
  return job
end

local function reply(id)
  local job = load(id)
  return job and {'job', cjson.encode(job)} or {'none'}
end

local function ready(job, due)
  local priority = math.max(-PRIORITY_MAX, math.min(PRIORITY_MAX, tonumber(job.priority)))
  redis.call('ZADD', root .. 'ready:' .. job.kind, job.turn - priority * TURNS, job.id)
  redis.call('ZADD', root .. 'since', due, job.id)
  -- An ACL may deny the channel. The job is stored by now, and workers also poll.
  redis.pcall('PUBLISH', root .. 'messages', 'jobs\n' .. job.kind)
end

-- Enqueues a job whose state and due time are already stored.
local function wait(job, due)
  redis.call('ZADD', root .. 'queued:' .. of(job.tenant, ''), job.turn, job.id)
  redis.call('ZADD', root .. 'queued:' .. of(job.tenant, job.principal), job.turn, job.id)
  if due > now then
    redis.call('ZADD', root .. 'later', due, job.id)
  else
    ready(job, due)
  end
end

local function stopWaiting(job)
  redis.call('ZREM', root .. 'queued:' .. of(job.tenant, ''), job.id)
  redis.call('ZREM', root .. 'queued:' .. of(job.tenant, job.principal), job.id)
  redis.call('ZREM', root .. 'ready:' .. job.kind, job.id)
  redis.call('ZREM', root .. 'since', job.id)
end

-- Returns a new job's turn: after the principal's last queued job, and not before the oldest due job. Principals therefore
-- alternate, regardless of how many jobs each has queued.
local function turn(tenant, principal)
  local first = redis.call('ZRANGE', root .. 'since', 0, 0)[1]
  if not first then return 0 end
  local turns = tonumber(redis.call('HGET', root .. 'job:' .. first, 'turn') or 0)
  local last = redis.call('ZREVRANGE', root .. 'queued:' .. of(tenant, principal), 0, 0, 'WITHSCORES')[2]
  return last and math.max(turns, last + 1) or turns
end

-- Stores and indexes a new job.
local function add(job, key, ...)
  job.turn = turn(job.tenant, job.principal)
  redis.call('HSET', root .. 'job:' .. job.id, 'id', job.id, 'tenant', job.tenant, 'principal', job.principal,
    'kind', job.kind, 'priority', job.priority, 'turn', job.turn, 'key', key, ...)
  redis.call('ZADD', root .. 'jobs:' .. of(job.tenant, ''), 0, job.id)
  redis.call('ZADD', root .. 'jobs:' .. of(job.tenant, job.principal), 0, job.id)
  if key ~= '' then redis.call('HSET', root .. 'keys:' .. job.tenant, key, job.id) end
end

local calls = {}

function calls.submit(waitingMax, waitingOfPrincipalMax, id, tenant, principal, kind, priority, key, delay, ...)
  local known = key ~= '' and redis.call('HGET', root .. 'keys:' .. tenant, key)
  if known then return reply(known) end
  local waiting = redis.call('ZCARD', root .. 'queued:' .. of(tenant, ''))
  local own = redis.call('ZCARD', root .. 'queued:' .. of(tenant, principal))
  if waiting >= tonumber(waitingMax) or own >= tonumber(waitingOfPrincipalMax) then
    return {'full', tostring(waiting), tostring(own)}
  end
  local job = {id = id, tenant = tenant, principal = principal, kind = kind, priority = priority}
  add(job, key, 'state', 'QUEUED', 'createdAt', now, 'dueAt', now + delay, ...)
  wait(job, now + delay)
  return {'new', string.format('%.0f', now)}
end

-- Imports a job from the metadata DB, unless it already exists. A job that was running is queued again.
function calls.adopt(id, tenant, principal, kind, priority, key, state, due, ended, ...)
  if redis.call('EXISTS', root .. 'job:' .. id) == 1 then return {'none'} end
  local job = {id = id, tenant = tenant, principal = principal, kind = kind, priority = priority}
  if ended == '' then
    add(job, key, 'state', 'QUEUED', 'dueAt', due, ...)
    wait(job, tonumber(due))
  else
    add(job, key, 'state', state, 'dueAt', due, 'endedAt', ended, ...)
    redis.call('ZADD', root .. 'ended:' .. tenant, ended, id)
  end
  return {'none'}
end

function calls.find(id)
  return reply(id)
end

-- Returns the cursor of the next page ('' on the last page), followed by the jobs with IDs less than `below`, newest first.
function calls.list(tenant, principal, state, below, limit)
  local ids = redis.call('ZREVRANGEBYLEX', root .. 'jobs:' .. of(tenant, principal), below, '-', 'LIMIT', 0, STEPS)
  local found = {#ids == STEPS and '(' .. ids[STEPS] or ''}
  for _, id in ipairs(ids) do
    if state == '' or redis.call('HGET', root .. 'job:' .. id, 'state') == state then
      local job = load(id)
      if job then found[#found + 1] = cjson.encode(job) end
      if #found > tonumber(limit) then return found end
    end
  end
  return found
end

function calls.cancel(id)
  local job = load(id)
  if job and job.state == 'QUEUED' then
    stopWaiting(job)
    redis.call('ZREM', root .. 'later', id)
    redis.call('ZADD', root .. 'ended:' .. job.tenant, now, id)
    redis.call('HSET', root .. 'job:' .. id, 'state', 'CANCELLED', 'endedAt', now)
  elseif job and job.state == 'RUNNING' then
    allowAtMaxmemory()
    redis.call('HSET', root .. 'job:' .. id, 'stopping', 1)
  end
  return reply(id)
end

function calls.retry(id)
  local job = load(id)
  if job and (job.state == 'FAILED' or job.state == 'CANCELLED') then
    redis.call('ZREM', root .. 'ended:' .. job.tenant, id)
    redis.call('HDEL', root .. 'job:' .. id, 'endedAt', 'failure', 'stopping', 'percent', 'message', 'checkpoint')
    redis.call('HSET', root .. 'job:' .. id, 'state', 'QUEUED', 'attempt', 0, 'dueAt', now)
    wait(job, now)
  end
  return reply(id)
end

function calls.depth()
  local waiting = redis.call('ZCARD', root .. 'since') + redis.call('ZCOUNT', root .. 'later', '-inf', now)
  local oldest = now
  for _, name in ipairs({'since', 'later'}) do
    local first = redis.call('ZRANGE', root .. name, 0, 0, 'WITHSCORES')[2]
    if first then oldest = math.min(oldest, tonumber(first)) end
  end
  return {tostring(waiting), tostring(redis.call('ZCARD', root .. 'leases')), string.format('%.0f', now - oldest)}
end

-- Claims the next due job. A job with an expired lease is returned first, as 'lost', so that the caller can supply its
-- failure. Expired leases are ignored if `expired` is ''.
function calls.claim(worker, lease, leaseMillis, expired, ...)
  local first = redis.call('ZRANGE', root .. 'leases', 0, 0, 'WITHSCORES')
  if expired ~= '' and first[2] and tonumber(first[2]) < now then
    local lost = load(first[1])
    if lost then return {'lost', cjson.encode(lost)} end
    redis.call('ZREM', root .. 'leases', first[1]) -- Redis has evicted the job's hash
  end
  for _, id in ipairs(redis.call('ZRANGEBYSCORE', root .. 'later', '-inf', now, 'LIMIT', 0, STEPS)) do
    redis.call('ZREM', root .. 'later', id)
    local job = load(id)
    if job then ready(job, job.dueAt) end
  end
  local id, kind, order
  for _, candidate in ipairs({...}) do
    local head = redis.call('ZRANGE', root .. 'ready:' .. candidate, 0, 0, 'WITHSCORES')
    local score = tonumber(head[2])
    if score and (not id or score < order or score == order and head[1] < id) then
      id, kind, order = head[1], candidate, score
    end
  end
  if not id then return {'none'} end
  local job = load(id)
  if not job then
    redis.call('ZREM', root .. 'ready:' .. kind, id)
    return calls.claim(worker, lease, leaseMillis, expired, ...)
  end
  stopWaiting(job)
  redis.call('ZADD', root .. 'leases', now + leaseMillis, id)
  job.state, job.attempt, job.worker, job.lease = 'RUNNING', job.attempt + 1, worker, lease
  job.startedAt = string.format('%.0f', now)
  redis.call('HSET', root .. 'job:' .. id, 'state', job.state, 'attempt', job.attempt, 'worker', worker,
    'lease', lease, 'startedAt', job.startedAt)
  return {'job', cjson.encode(job)}
end

-- Ends an attempt. If the new state is QUEUED, the job is retried at `due`.
local function leave(job, state, due, ...)
  local key = root .. 'job:' .. job.id
  redis.call('ZREM', root .. 'leases', job.id)
  redis.call('HDEL', key, 'lease', 'failure', 'stopping')
  if state == 'QUEUED' then
    redis.call('HSET', key, 'state', state, 'dueAt', due, ...)
    wait(job, due)
  else
    redis.call('HSET', key, 'state', state, 'endedAt', now, ...)
    redis.call('ZADD', root .. 'ended:' .. job.tenant, now, job.id)
  end
end

function calls.leave(id, lease, state, delay, ...)
  local job = load(id)
  if not job or job.lease ~= lease then return {'LOST'} end
  leave(job, state, now + delay, ...)
  return {'HELD'}
end

-- Requeues a job whose lease has expired, or ends it with `failure` if it was cancelled or has no attempts left.
function calls.lost(id, failure)
  local job = load(id)
  local held = redis.call('ZSCORE', root .. 'leases', id)
  if not job or not held or tonumber(held) >= now then return {'none'} end
  if not job.stopping and tonumber(job.attempt) < tonumber(job.attemptsMax) then
    leave(job, 'QUEUED', tonumber(job.dueAt), 'attempt', job.attempt)
  else
    leave(job, job.stopping and 'CANCELLED' or 'FAILED', now, 'failure', failure)
  end
  return {'none'}
end

function calls.renew(id, lease, leaseMillis, percent, message, checkpoint)
  local key = root .. 'job:' .. id
  local held = redis.call('HMGET', key, 'lease', 'stopping')
  if held[1] ~= lease then return {'LOST'} end
  allowAtMaxmemory()
  redis.call('ZADD', root .. 'leases', now + leaseMillis, id)
  redis.call('HSET', key, 'percent', percent, 'message', message, 'checkpoint', checkpoint)
  return {held[2] and 'STOPPING' or 'HELD'}
end

-- Deletes the finished jobs that exceed the retention time or count, oldest first.
function calls.forget(tenant, keptMillis, keptMax)
  local ended = root .. 'ended:' .. tenant
  local old = redis.call('ZCOUNT', ended, '-inf', now - keptMillis)
  local many = redis.call('ZCARD', ended) - keptMax
  local gone = math.min(STEPS, math.max(old, many))
  if gone <= 0 then return {'none'} end
  for _, id in ipairs(redis.call('ZRANGE', ended, 0, gone - 1)) do
    local job = load(id)
    if job then
      redis.call('ZREM', root .. 'jobs:' .. of(tenant, ''), id)
      redis.call('ZREM', root .. 'jobs:' .. of(tenant, job.principal), id)
      redis.call('HDEL', root .. 'keys:' .. tenant, job.key)
      redis.call('DEL', root .. 'job:' .. id)
    end
    redis.call('ZREM', ended, id)
  end
  return {'none'}
end

return calls[ARGV[1]](unpack(ARGV, 2))
