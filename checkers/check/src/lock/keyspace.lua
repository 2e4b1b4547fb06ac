-- Lists the keys of all databases, and optionally pins or expires their leases.
-- ARGV: "look", "pin" or "expire". Returns the time in ms and, per key: database, name, type,
-- digest, the start of its content, PTTL before the action, and its expiry time before and after
-- the action (-1: none), and its entries. Returns nil if there are too many keys.
local action, HOUR, keys = ARGV[1], 3600000, {}

local function now()
  local time = redis.call('TIME')
  return time[1] * 1000 + math.floor(time[2] / 1000)
end

-- The hash fields that have a TTL (since Redis 7.4 and Valkey 9), and the last of their expiry times.
local function expiring_fields(key)
  local fields, last = {}, -1
  for _, field in ipairs(redis.call('HKEYS', key)) do
    local reply = redis.pcall('HPEXPIRETIME', key, 'FIELDS', 1, field)
    if reply.err then break end
    if reply[1] >= 0 then
      fields[#fields + 1] = field
      last = math.max(last, reply[1])
    end
  end
  return fields, last
end

local function expiry(key, kind)
  local at = redis.pcall('PEXPIRETIME', key) -- since Redis 7.0
  if type(at) ~= 'number' then
    local left = redis.call('PTTL', key)
    at = left < 0 and left or now() + left
  end
  if at >= 0 or kind ~= 'hash' then return at, {} end
  local fields, last = expiring_fields(key)
  return last, fields
end

local function content(key, kind)
  if kind == 'string' then return redis.call('GETRANGE', key, 0, 399) end
  local items = {}
  if kind == 'hash' then items = redis.call('HGETALL', key)
  elseif kind == 'zset' then items = redis.call('ZRANGE', key, 0, 9, 'WITHSCORES')
  elseif kind == 'list' then items = redis.call('LRANGE', key, 0, 9)
  elseif kind == 'set' then items = redis.call('SMEMBERS', key)
  elseif kind == 'stream' then items = redis.call('XRANGE', key, '-', '+', 'COUNT', 1)[1] or {}
    items = {items[1]}
  end
  return table.concat(items, ' ')
end

-- The parts of a key that can each be one holder's. The value of a hash field or a string may be
-- the token or the deadline, so those count both with and without it.
local function entries(key, kind, digest)
  local items = {}
  if kind == 'string' then items = {'', digest}
  elseif kind == 'zset' then items = redis.call('ZRANGE', key, 0, -1)
  elseif kind == 'list' then items = redis.call('LRANGE', key, 0, -1)
  elseif kind == 'set' then items = redis.call('SMEMBERS', key)
  elseif kind == 'hash' then
    items = redis.call('HGETALL', key)
    for i = 2, #items, 2 do items[i] = items[i - 1] .. ' ' .. items[i] end
  end
  return items
end

for db = 0, 15 do
  redis.call('SELECT', db)
  if #keys + redis.call('DBSIZE') > 1000 then return nil end
  for _, key in ipairs(redis.call('KEYS', '*')) do
    local kind = redis.call('TYPE', key).ok
    local before, fields = expiry(key, kind)
    local left = before < 0 and -1 or math.max(before - now(), 0)
    if left >= 0 and action == 'expire' then
      if #fields == 0 then redis.call('DEL', key) end
      for _, field in ipairs(fields) do redis.call('HDEL', key, field) end
      before, left, fields = -1, -1, {}
    end
    local dump = redis.call('DUMP', key)
    if dump then
      -- Keys that live for less than 100 ms are probes, not leases.
      if action == 'pin' and left >= 100 and left < HOUR / 2 then
        if #fields == 0 then redis.call('PEXPIRE', key, HOUR) end
        for _, field in ipairs(fields) do redis.call('HPEXPIRE', key, HOUR, 'FIELDS', 1, field) end
      end
      local text = content(key, kind)
      -- The dump of a hash includes the expiry times of its fields.
      local digest = redis.sha1hex(kind == 'hash' and text or dump)
      local items = entries(key, kind, digest)
      if #fields > 0 then kind = 'hash with field TTLs' end
      local after = expiry(key, redis.call('TYPE', key).ok)
      keys[#keys + 1] =
        {db, key:sub(1, 200), kind, digest, text:sub(1, 400), left, before, after, items}
    end
  end
end
redis.call('SELECT', 0)
return {now(), keys}
