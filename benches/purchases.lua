-- wrk script: purchases under the lock named by the LOCK variable, of as many products as PRODUCTS says, whose
-- names begin with NAME; what else a buyer asks for is QUERY: no work, and losers give up.
local lock = os.getenv("LOCK") or "safe"
local products = tonumber(os.getenv("PRODUCTS") or 1000)
local name = os.getenv("NAME") or "bench"
local query = os.getenv("QUERY") or "delay=0&wait=30s&retry=none"
local path = "/purchase?" .. query .. "&lock=" .. lock .. "&product=" .. name .. "-"
local n = 0

request = function()
  n = n + 1
  return wrk.format("POST", path .. n % products)
end
