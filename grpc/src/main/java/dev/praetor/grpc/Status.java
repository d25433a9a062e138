package dev.praetor.grpc;

/**
 * How a call ended.
 *
 * @param text why, for whoever called; empty when it ended well
 */
public record Status(Code code, String text) {

    /** It ended well. */
    public static final Status OK = new Status(Code.OK, "");

    /** The codes that are in use, with their numbers. What a client agent does upon each is in wire-grpc.md section 3.3. */
    public enum Code {
        OK(0),
        UNKNOWN(2),
        INVALID_ARGUMENT(3),
        DEADLINE_EXCEEDED(4),
        NOT_FOUND(5),
        PERMISSION_DENIED(7),
        RESOURCE_EXHAUSTED(8),
        FAILED_PRECONDITION(9),
        ABORTED(10),
        UNIMPLEMENTED(12),
        INTERNAL(13),
        UNAVAILABLE(14),
        UNAUTHENTICATED(16);

        private final int number;

        Code(int number) {
            this.number = number;
        }

        /** Its number on the wire. */
        public int number() {
            return number;
        }
    }
}
