// Publishes a post under a tag, in one transaction. The tag is created on first use.
const { createServer } = require("node:http");
const { Sequelize, DataTypes } = require("sequelize");

const db = new Sequelize(process.env.DATABASE_URL, { logging: false });
const Tag = db.define("tag", { name: { type: DataTypes.STRING, unique: true } });
const Post = db.define("post", { title: DataTypes.STRING });
Post.belongsTo(Tag);

async function publish(request, response) {
  try {
    await db.transaction(async (transaction) => {
      const [tag] = await Tag.findCreateFind({ where: { name: "news" }, transaction });
      await Post.create({ title: "Hello", tagId: tag.id }, { transaction });
    });
    response.end("published\n");
  } catch (error) {
    console.error(error);
    response.writeHead(500).end("internal error\n");
  }
}

if (process.argv[2] === "setup") db.sync().finally(() => db.close());
else createServer(publish).listen(process.env.PORT, "127.0.0.1");
