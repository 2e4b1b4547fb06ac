// javac Worker.java; locklab check -- java Worker
// Compile first instead of running the source file: the worker is started a few hundred times.
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.util.UUID;

public class Worker {
    static final String RELEASE =
            "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";

    public static void main(String[] args) throws Exception {
        String token = UUID.randomUUID().toString();
        if ("+OK".equals(redis("SET stock " + token + " NX PX 2000"))) { // replace with your own lock
            try {
                get("/read"); // stands for your work
                get("/write");
            } finally {
                redis("EVAL \"" + RELEASE + "\" 1 stock " + token);
            }
        }
    }

    static void get(String path) throws Exception {
        URI.create(System.getenv("LOCKLAB") + path).toURL().openStream().close();
    }

    // Stands for your client. Jedis, Lettuce and Redisson all take REDIS_URL.
    static String redis(String command) throws Exception {
        int port = Integer.parseInt(System.getenv("REDIS_PORT"));
        try (Socket socket = new Socket(System.getenv("REDIS_HOST"), port)) {
            String login = "AUTH " + System.getenv("REDIS_PASSWORD");
            socket.getOutputStream().write((login + "\r\n" + command + "\r\n").getBytes());
            var replies = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            replies.readLine();
            return replies.readLine();
        }
    }
}
