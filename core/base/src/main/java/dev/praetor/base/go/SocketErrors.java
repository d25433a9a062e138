package dev.praetor.base.go;

import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Translates connection errors to the operating system messages that Go prints. The caller adds the address. Pure. */
public final class SocketErrors {

    /** Maps lowercase fragments of JDK and Netty messages to system messages. */
    private static final Map<String, String> REASONS = reasons();

    /** Matches {@code finishConnect(..) failed: } before the reason and {@code : host/10.0.0.1:80} after it. */
    private static final Pattern DECORATION =
            Pattern.compile("^\\w+\\(\\.\\.\\) failed(?: with error\\(-?\\d+\\))?: |: [^ /]*/[^ ]+:\\d+$");

    private SocketErrors() {}

    private static Map<String, String> reasons() {
        Map<String, String> reasons = new LinkedHashMap<>();
        reasons.put("in use", "address already in use");
        reasons.put("assign requested address", "cannot assign requested address");
        reasons.put("refused", "connection refused");
        reasons.put("no route", "no route to host");
        reasons.put("network is unreachable", "network is unreachable");
        reasons.put("permission denied", "permission denied");
        reasons.put("reset", "connection reset by peer");
        reasons.put("broken pipe", "broken pipe");
        reasons.put("connection timed out", "connection timed out");
        reasons.put("too many open files", "too many open files");
        return reasons;
    }

    /** The reason alone, such as {@code connection refused}. */
    public static String reason(Throwable cause) {
        if (isEmptyMessage(cause)) {
            return reasonWithoutMessage(cause);
        }
        String text = String.valueOf(cause.getMessage());
        Throwable inner = cause.getCause();
        // Netty wraps the failure to open a socket in exceptions that omit the reason.
        if (inner != null && text.startsWith("Unable to create Channel")) {
            while (inner.getCause() != null) {
                inner = inner.getCause();
            }
            return reason(inner);
        }
        String lower = text.toLowerCase(Locale.ROOT);
        for (Map.Entry<String, String> known : REASONS.entrySet()) {
            if (lower.contains(known.getKey())) {
                return known.getValue();
            }
        }
        return DECORATION.matcher(text).replaceAll("");
    }

    /** Netty appends the address even to a missing message: {@code null: /10.0.0.1:80}. */
    private static boolean isEmptyMessage(Throwable cause) {
        String text = cause.getMessage();
        return text == null || text.isEmpty() || text.startsWith("null: ");
    }

    private static String reasonWithoutMessage(Throwable cause) {
        if (cause instanceof NoRouteToHostException) {
            // Netty uses one exception for both. A missing route fails immediately, an unreachable host only when the
            // connect finishes.
            boolean failedOnFinish = Arrays.stream(cause.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("finishConnect"));
            return failedOnFinish ? "no route to host" : "network is unreachable";
        }
        return cause instanceof ClosedChannelException
                ? "use of closed network connection"
                : cause.getClass().getSimpleName();
    }
}
