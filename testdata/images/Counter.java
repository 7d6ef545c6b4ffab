import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;

/** Answers each request with its number. */
public class Counter {
    static int count;

    public static void main(String[] args) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(8000), 0);
        server.createContext("/", exchange -> {
            byte[] body = Integer.toString(++count).getBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }
}
