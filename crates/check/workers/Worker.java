// javac -cp 'lib/*' Worker.java; locklab check -- java -cp 'lib/*:.' Worker
// lib/ holds Jedis and its dependencies: mvn dependency:copy-dependencies -DoutputDirectory=lib
// Compile first instead of running the source file: the worker is started a few hundred times.
import java.net.URI;
import java.util.UUID;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

public class Worker {
    static final String RELEASE =
            "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";

    public static void main(String[] args) throws Exception {
        try (Jedis redis = new Jedis(URI.create(System.getenv("REDIS_URL")))) {
            String token = UUID.randomUUID().toString();
            SetParams lease = new SetParams().nx().px(2000);
            if (redis.set("stock", token, lease) != null) { // replace with your own lock
                try {
                    get("/read"); // stands for your work
                    get("/write");
                } finally {
                    redis.eval(RELEASE, 1, "stock", token);
                }
            }
        }
    }

    static void get(String path) throws Exception {
        URI.create(System.getenv("LOCKLAB") + path).toURL().openStream().close();
    }
}
