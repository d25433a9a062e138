package dev.praetor.agent.profile;

/**
 * A stack frame.
 *
 * @param function the class and method, or another label for the sample
 * @param file may be empty
 * @param line 0 if unknown
 */
record Frame(String function, String file, int line) {

    static Frame of(StackTraceElement element) {
        String file = element.getFileName();
        return new Frame(
                element.getClassName() + "." + element.getMethodName(),
                file == null ? "" : file,
                Math.max(0, element.getLineNumber()));
    }
}
