// An application that migrates when it starts. Knex's two tables exist, and are empty.
const migrationSource = {
  getMigrations: async () => ["001_roles"],
  getMigrationName: (name) => name,
  getMigration: () => ({
    up: (knex) => knex.schema.createTable("roles", (table) => table.string("name")),
    down: (knex) => knex.schema.dropTable("roles"),
  }),
};
const connection = process.env.DATABASE_URL;
const db = require("knex")({ client: "pg", connection, migrations: { migrationSource } });

async function setup() {
  await db.migrate.currentVersion();
  await db("knex_migrations_lock").del();
}

async function migrate() {
  try {
    await db.migrate.latest();
    console.log("migrated");
  } catch (error) {
    if (error.name !== "MigrationLocked") throw error;
    console.log("another instance is migrating");
    process.exitCode = 1;
  }
}

(process.argv[2] === "setup" ? setup() : migrate()).finally(() => db.destroy());
