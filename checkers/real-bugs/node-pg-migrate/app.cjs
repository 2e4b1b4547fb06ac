// An application that migrates an empty database when it starts.
const migrate = require("node-pg-migrate").default;

migrate({
  databaseUrl: process.env.DATABASE_URL,
  dir: "migrations",
  migrationsTable: "pgmigrations",
  direction: "up",
  count: Infinity,
  log() {},
}).then(
  () => console.log("migrated"),
  (error) => {
    if (error.message !== "Another migration is already running") throw error;
    console.log("another instance is migrating");
    process.exitCode = 1;
  },
);
