package dev.praetor.base.http;

/**
 * The limits on everything in a response except its content.
 *
 * @param lineBytes the length of a status, header or chunk size line
 * @param headers the number of header lines, and of trailer lines
 * @param headBytes the total size of the status lines, headers and trailers, including those of 1xx responses
 */
public record ResponseLimits(int lineBytes, int headers, int headBytes) {

    /** The limits for servers that users name, such as the targets of health checks. */
    public static final ResponseLimits DEFAULT = new ResponseLimits(16 * 1024, 200, 10 << 20);
}
