package dev.praetor.agent.start;

/**
 * How an agent shuts down.
 *
 * @param graceful whether it leaves the cluster first
 * @param code the exit code
 */
record Ending(boolean graceful, int code) {

    /** The agent has already left in response to a request. */
    static Ending left() {
        return new Ending(false, 0);
    }

    static Ending leave() {
        return new Ending(true, 0);
    }

    static Ending now(int code) {
        return new Ending(false, code);
    }
}
