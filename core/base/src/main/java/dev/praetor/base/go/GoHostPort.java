package dev.praetor.base.go;

/**
 * A host and port, split and joined like Go's {@code net.SplitHostPort} and {@code net.JoinHostPort}.
 *
 * @param host without brackets; may be empty
 * @param port not validated: a number, a service name or empty
 */
public record GoHostPort(String host, String port) {

    /**
     * Splits {@code host:port} or {@code [host]:port}.
     *
     * @throws GoParseException with Go's message
     */
    public static GoHostPort split(String address) {
        int colon = address.lastIndexOf(':');
        if (colon < 0) {
            throw invalid(address, "missing port in address");
        }
        boolean bracketed = address.startsWith("[");
        String host = address.substring(0, colon);
        if (bracketed) {
            int end = address.indexOf(']');
            if (end < 0) {
                throw invalid(address, "missing ']' in address");
            }
            if (end + 1 == address.length()) {
                throw invalid(address, "missing port in address");
            }
            if (end + 1 != colon) {
                boolean many = address.charAt(end + 1) == ':';
                throw invalid(address, many ? "too many colons in address" : "missing port in address");
            }
            host = address.substring(1, end);
        } else if (host.indexOf(':') >= 0) {
            throw invalid(address, "too many colons in address");
        }
        if (address.indexOf('[', bracketed ? 1 : 0) >= 0) {
            throw invalid(address, "unexpected '[' in address");
        }
        if (address.indexOf(']', bracketed ? host.length() + 2 : 0) >= 0) {
            throw invalid(address, "unexpected ']' in address");
        }
        return new GoHostPort(host, address.substring(colon + 1));
    }

    /** Joins a host and port, bracketing an IPv6 address: {@code 127.0.0.1:8300}, {@code [::1]:8300}. */
    public static String join(String host, int port) {
        return join(host, Integer.toString(port));
    }

    /** Like {@link #join(String, int)}. */
    public static String join(String host, String port) {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    private static GoParseException invalid(String address, String reason) {
        return new GoParseException("address " + address + ": " + reason);
    }
}
