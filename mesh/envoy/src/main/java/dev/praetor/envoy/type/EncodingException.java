package dev.praetor.envoy.type;

/** A tree does not fit its Envoy type. The message starts with the path of the offending value. */
public final class EncodingException extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int MAX_PATH_LENGTH = 400;

    private final String path;
    private final String problem;

    EncodingException(String problem) {
        this("", problem);
    }

    private EncodingException(String path, String problem) {
        super(path.isEmpty() ? problem : path + ": " + problem, null, false, false);
        this.path = path;
        this.problem = problem;
    }

    /** Returns this error as seen from the parent of a field name or a bracketed index. */
    EncodingException under(String step) {
        String joined = path.isEmpty() || path.startsWith("[") ? step + path : step + "." + path;
        return new EncodingException(
                joined.length() > MAX_PATH_LENGTH ? joined.substring(0, MAX_PATH_LENGTH) + "..." : joined, problem);
    }
}
