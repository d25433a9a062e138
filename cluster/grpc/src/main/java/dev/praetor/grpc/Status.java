package dev.praetor.grpc;

/**
 * The final status of a call.
 *
 * @param message the error message for the caller; empty on success
 */
public record Status(Code code, String message) {

    public static final Status OK = new Status(Code.OK, "");

    /** The status codes in use. wire-grpc.md section 3.3 describes how a client agent reacts to each. */
    public enum Code {
        OK(0),
        CANCELLED(1),
        UNKNOWN(2),
        INVALID_ARGUMENT(3),
        DEADLINE_EXCEEDED(4),
        NOT_FOUND(5),
        ALREADY_EXISTS(6),
        PERMISSION_DENIED(7),
        RESOURCE_EXHAUSTED(8),
        FAILED_PRECONDITION(9),
        ABORTED(10),
        OUT_OF_RANGE(11),
        UNIMPLEMENTED(12),
        INTERNAL(13),
        UNAVAILABLE(14),
        DATA_LOSS(15),
        UNAUTHENTICATED(16);

        private final int number;

        Code(int number) {
            this.number = number;
        }

        /** Returns the numeric value on the wire. */
        public int number() {
            return number;
        }
    }
}
