"""Workers for PyPI libraries with unusual protocols: libraries.py NAME."""

import asyncio
import os
import sys
from urllib.request import urlopen

URL = os.environ["REDIS_URL"]


def work() -> None:
    urlopen(os.environ["LOCKLAB"] + "/read").close()
    urlopen(os.environ["LOCKLAB"] + "/write").close()


def aioredlock() -> None:
    from aioredlock import Aioredlock

    async def main() -> None:
        manager = Aioredlock([URL], internal_lock_timeout=2, retry_count=1)
        try:
            async with await manager.lock("stock"):
                await asyncio.to_thread(work)
        finally:
            await manager.destroy()

    asyncio.run(main())


def dramatiq() -> None:
    from dramatiq.rate_limits import ConcurrentRateLimiter
    from dramatiq.rate_limits.backends import RedisBackend

    with ConcurrentRateLimiter(RedisBackend(url=URL), "stock", limit=1, ttl=2000).acquire():
        work()


def huey() -> None:
    from huey import RedisHuey

    with RedisHuey("shop", url=URL).lock_task("stock"):
        work()


def limits(strategy: str) -> None:
    from limits import RateLimitItemPerSecond, storage, strategies

    limiter = strategies.STRATEGIES[strategy](storage.RedisStorage(URL))
    if limiter.hit(RateLimitItemPerSecond(3, 6), "stock"):
        work()


def tooz() -> None:
    from tooz import coordination

    coordinator = coordination.get_coordinator(URL + "?lock_timeout=2", os.urandom(8).hex())
    coordinator.start(start_heart=True)
    try:
        with coordinator.get_lock(b"stock")(blocking=False):
            work()
    finally:
        coordinator.stop()


globals()[sys.argv[1]](*sys.argv[2:])
