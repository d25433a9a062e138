package dev.praetor.base;

/** The operating systems that differ in how they start programs. */
public enum Platform {
    MACOS,
    WINDOWS,
    /** Linux and other Unix systems. */
    UNIX;

    /** Returns the system that this process runs on. */
    public static Platform current() {
        String name = System.getProperty("os.name", "");
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        return name.startsWith("Mac") ? MACOS : UNIX;
    }
}
