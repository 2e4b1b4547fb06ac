// Configuration only. `node app.cjs setup` migrates and seeds; `node app.cjs` serves.
const { createServer } = require("node:http");
const { Pool } = require("pg");

// `import` alone ignores NODE_PATH.
const load = (name) => import(require.resolve(name));

async function main() {
  const { betterAuth } = await load("better-auth");
  const { magicLink } = await load("better-auth/plugins/magic-link");
  const port = process.env.PORT ?? 1;
  const options = {
    database: new Pool({ connectionString: process.env.DATABASE_URL }).on("error", console.error),
    secret: "0123456789abcdef0123456789abcdef-test",
    baseURL: `http://127.0.0.1:${port}`,
    telemetry: { enabled: false },
    rateLimit: { enabled: false },
    // The default hash, scrypt, would take most of each run.
    emailAndPassword: { enabled: true, password: { hash: async (password) => password } },
    plugins: [magicLink({ expiresIn: 86400, generateToken: () => "MAGIC", sendMagicLink() {} })],
  };
  if (process.argv[2] !== "setup") {
    const { toNodeHandler } = await load("better-auth/node");
    createServer(toNodeHandler(betterAuth(options))).listen(port, "127.0.0.1");
    return;
  }
  const { getMigrations } = await load("better-auth/db/migration");
  await (await getMigrations(options)).runMigrations();
  const auth = betterAuth(options);
  const email = "ann@example.test";
  const { user } = await auth.api.signUpEmail({ body: { email, name: "Ann", password: "password" } });
  await auth.api.signInMagicLink({ body: { email }, headers: new Headers() });
  await (await auth.$context).internalAdapter.createVerificationValue({
    identifier: "reset-password:RESET",
    value: user.id,
    expiresAt: new Date(Date.now() + 86_400_000),
  });
  await options.database.end();
}

main();
