"""FastAPI with a pool of asyncpg. The variant `broken` has a lost update."""

import os
from contextlib import asynccontextmanager

import asyncpg
from fastapi import FastAPI


@asynccontextmanager
async def lifespan(app):
    async with asyncpg.create_pool(os.environ["DATABASE_URL"], min_size=1) as app.state.pool:
        yield


app = FastAPI(lifespan=lifespan)


@app.post("/bonus/{variant}")
async def bonus(variant: str):
    lock = " FOR UPDATE" if variant == "fixed" else ""
    async with app.state.pool.acquire() as db, db.transaction():
        balance = await db.fetchval("SELECT balance FROM accounts WHERE id = 1" + lock)
        await db.execute("UPDATE accounts SET balance = $1 WHERE id = 1", balance + 50)
