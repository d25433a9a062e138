package dev.praetor.base.socket;

import dev.praetor.base.go.GoAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/** The loopback addresses of this process's network namespace. */
public final class Loopback {

    private Loopback() {}

    /** Returns whether {@code ::1} exists. Many containers lack it, even on a machine that has IPv6. */
    public static boolean hasIpv6() {
        try {
            return NetworkInterface.getByInetAddress(GoAddress.of("::1")) != null;
        } catch (SocketException unknown) {
            return false;
        }
    }
}
