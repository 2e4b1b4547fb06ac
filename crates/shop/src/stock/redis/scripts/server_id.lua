-- Identifies the Redis process. This file is prepended to the scripts that need it.

-- luacheck: ignore 211/server_id

-- The first digits of the server's run id. Empty if the id is hidden, or INFO is not permitted.
local function server_id()
    local info = redis.pcall('INFO', 'server')
    local run_id = type(info) == 'string' and string.match(info, 'run_id:(%w+)') or ''
    return string.sub(run_id, 1, 8)
end
