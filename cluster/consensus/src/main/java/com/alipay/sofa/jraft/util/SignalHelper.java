package com.alipay.sofa.jraft.util;

import java.util.List;

/**
 * Replaces JRaft's class of the same name and reports that signals are unsupported. The original handles SIGUSR2 by
 * writing files to the working directory. The JVM needs that signal itself: without it {@code /debug/pprof/profile} is
 * empty.
 */
public final class SignalHelper {

    public static final String SIG_USR2 = "USR2";

    private SignalHelper() {}

    public static boolean supportSignal() {
        return false;
    }

    /** Does nothing and returns false. */
    public static boolean addSignal(String signalName, List<JRaftSignalHandler> handlers) {
        return false;
    }
}
