package dev.praetor.base.tls;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The types and the syntax of the names in certificates and name constraints (RFC 5280 section 4.2.1.6). Pure. */
final class NameSyntax {

    static final int EMAIL = 1;
    static final int DNS = 2;
    static final int URI = 6;
    static final int IP = 7;

    private static final byte[] IPV4_MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};
    private static final Pattern AUTHORITY = Pattern.compile("[^:/?#]+://(?:[^/?#@]*@)?([^/?#]*)");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[[\\p{XDigit}:.]+]|[^:@%\\[\\]]*)(?::[0-9]*)?");
    private static final Pattern MAILBOX = Pattern.compile("([\\w.!#$%&'*+/=?^`{|}~-]+)@([^@]+)");

    private NameSyntax() {}

    static boolean isAscii(String text) {
        return text.chars().allMatch(each -> each < 0x80);
    }

    /** Accepts the empty domain, and any printable label. */
    static boolean isDomain(String text) {
        return !text.startsWith(".")
                && !text.endsWith(".")
                && !text.contains("..")
                && text.chars().allMatch(each -> each > ' ' && each <= '~');
    }

    /** Rejects a quoted local part, because one mailbox would have several spellings. */
    static boolean isMailbox(String text) {
        Matcher parts = MAILBOX.matcher(text);
        return parts.matches() && isDomain(parts.group(1)) && isDomain(parts.group(2));
    }

    /** Rejects an IPv4 address in IPv6 form, which would evade the constraints on IPv4 addresses. */
    static boolean isAddress(byte[] address) {
        return address.length == 4
                || (address.length == 16
                        && !Arrays.equals(address, 0, IPV4_MAPPED.length, IPV4_MAPPED, 0, IPV4_MAPPED.length));
    }

    static boolean isUri(String text) {
        return isAscii(text) && hostOf(text) != null;
    }

    /** Returns a URI's host, which is empty if it has none, or {@code null} if it is malformed. */
    static @Nullable String hostOf(String uri) {
        Matcher authority = AUTHORITY.matcher(uri);
        if (!authority.lookingAt()) {
            return "";
        }
        Matcher host = HOST_AND_PORT.matcher(authority.group(1));
        return host.matches() && isDomain(host.group(1)) ? host.group(1) : null;
    }
}
