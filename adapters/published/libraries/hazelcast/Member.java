import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/**
 * A member of Hazelcast that answers the calls of the HTTP contract. The fixes replaced whole interfaces, so it uses
 * the newer one where the release has it, through reflection.
 */
public class Member {
    private final HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance();

    public static void main(String[] args) throws IOException {
        Member member = new Member();
        HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
        server.createContext("/", member::serve);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private void serve(HttpExchange exchange) throws IOException {
        int status = 200;
        String body;
        try {
            body = call(exchange.getRequestURI().getPath().split("/", -1));
        } catch (InvocationTargetException e) {
            status = 500;
            body = e.getCause().toString();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
        exchange.sendResponseHeaders(status, body.getBytes().length);
        exchange.getResponseBody().write(body.getBytes());
        exchange.close();
    }

    private String call(String[] path) throws ReflectiveOperationException {
        switch (path[1]) {
            case "ids":
                return newIDs(Integer.parseInt(path[2])).toString();
            case "get":
                Object value = invoke(reference(path[2]), "get");
                return value == null ? "null" : "\"" + value + "\"";
            case "cas":
                String expected = path[4].isEmpty() ? null : path[4];
                return invoke(reference(path[2]), "compareAndSet", expected, path[3]).toString();
            default:
                throw new IllegalArgumentException("there is no call " + path[1]);
        }
    }

    private synchronized List<Object> newIDs(int count) throws ReflectiveOperationException {
        String getter = method(hazelcast, "getFlakeIdGenerator", 1) != null ? "getFlakeIdGenerator" : "getIdGenerator";
        Object generator = invoke(hazelcast, getter, "ids");
        Method newId = method(generator, "newId", 0);
        List<Object> ids = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ids.add(newId.invoke(generator));
        }
        return ids;
    }

    private Object reference(String name) throws ReflectiveOperationException {
        boolean hasCP = method(hazelcast, "getCPSubsystem", 0) != null;
        return invoke(hasCP ? invoke(hazelcast, "getCPSubsystem") : hazelcast, "getAtomicReference", name);
    }

    private static Object invoke(Object target, String name, Object... args) throws ReflectiveOperationException {
        return method(target, name, args.length).invoke(target, args);
    }

    /** Returns null if there is no such method. */
    private static Method method(Object target, String name, int parameters) {
        for (Method method : target.getClass().getMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == parameters) {
                return method;
            }
        }
        return null;
    }
}
