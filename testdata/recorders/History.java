import java.io.*;
import java.time.Instant;
import java.util.*;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Records operations for distsim, or outside it in history.jsonl. */
public final class History {
    private static final String FILE = System.getenv().getOrDefault("SIM_HISTORY", "history.jsonl");
    private static final String SELF = Objects.requireNonNullElseGet(System.getenv("SIM_NODE"), UUID::randomUUID) + "." + ProcessHandle.current().pid();
    private static final AtomicLong COUNT = new AtomicLong();

    /** Throw it if the operation has had no effect, and never will. */
    public static class Failed extends Exception {
        public Failed(String why) { super(why); }
    }

    public static String unique() { return SELF + "." + COUNT.incrementAndGet(); }

    /** Records a call of body, and returns its result, or null if it has thrown. key and value may be null. */
    public static <T> T op(Object process, String f, Object key, Object value, Callable<T> body) throws IOException {
        String head = "{\"process\":" + json(SELF + "/" + process) + ",\"f\":" + json(f) + ",\"key\":" + json(key);
        write(head, "invoke", "value", value);
        try {
            T result = body.call();
            write(head, "ok", "value", result != null ? result : value);
            return result;
        } catch (Exception e) {
            write(head, e instanceof Failed ? "fail" : "info", "error", e);
            return null;
        }
    }

    private static void write(String head, String type, String field, Object x) throws IOException {
        String line = head + ",\"type\":" + json(type) + "," + json(field) + ":" + json(x) + ",\"time\":" + json(Instant.now()) + "}\n";
        try (var out = new FileOutputStream(FILE, true)) {
            out.write(line.getBytes("UTF-8"));
        }
    }

    private static String json(Object x) {
        if (x == null || x instanceof Number || x instanceof Boolean) return String.valueOf(x);
        if (x instanceof Collection<?> c) return c.stream().map(History::json).collect(Collectors.joining(",", "[", "]"));
        if (x instanceof Map<?, ?> m) return m.keySet().stream().map(k -> json(k.toString()) + ":" + json(m.get(k))).collect(Collectors.joining(",", "{", "}"));
        return x.toString().chars().mapToObj(c -> c < ' ' || c == '"' || c == '\\' ? String.format("\\u%04x", c) : Character.toString(c))
            .collect(Collectors.joining("", "\"", "\""));
    }
}
