package dev.praetor.agent.check.http2;

/** An HTTP/2 frame (RFC 9113, section 4.1). */
record Frame(int type, int flags, int stream, byte[] payload) {

    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RESET = 3;
    static final int SETTINGS = 4;
    static final int PING = 6;
    static final int GO_AWAY = 7;
    static final int CONTINUATION = 9;

    static final int ACKNOWLEDGED = 1;
    static final int END_OF_STREAM = 1;
    static final int END_OF_HEADERS = 4;
    static final int PADDED = 8;
    static final int PRIORITY = 32;

    boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
