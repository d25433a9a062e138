package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import org.jspecify.annotations.Nullable;

/** The parameters of maintenance mode. */
public record MaintenanceParameters(boolean enable, String reason) {

    /**
     * @throws HttpError 400 with Consul's message
     */
    static MaintenanceParameters of(Request request) {
        String enable = request.parameters().first("enable");
        if (enable == null) {
            throw new HttpError(400, "Missing value for enable");
        }
        rejectMinPassing(request);
        return new MaintenanceParameters(
                bool("enable", enable), request.parameters().text("reason"));
    }

    /** The minimum is not a query parameter, because Consul and the previous release would ignore one. */
    public static void rejectMinPassing(Request request) {
        if (request.parameters().first("min-passing") != null) {
            throw new HttpError(
                    400, "Unknown parameter min-passing. Set MinPassing in the body of PUT /v1/praetor/maintenance.");
        }
    }

    /** Returns the reason for which a registration enables maintenance mode, or null if it does not. */
    static @Nullable String reasonOfRegistration(Request request) {
        String value = request.parameters().first("maintenance");
        return value != null && (value.isEmpty() || bool("maintenance", value))
                ? request.parameters().text("reason")
                : null;
    }

    /** Parses a boolean like Go's {@code strconv.ParseBool}. */
    private static boolean bool(String name, String value) {
        return switch (value) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default -> throw new HttpError(400, "Invalid value for " + name + ": \"" + value + "\"");
        };
    }
}
