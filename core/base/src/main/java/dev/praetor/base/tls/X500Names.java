package dev.praetor.base.tls;

import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** Parts of X.500 names (RFC 4514). Pure. */
public final class X500Names {

    private X500Names() {}

    /** The common name; empty without one. */
    public static String commonName(X500Principal name) {
        return part(name, "CN");
    }

    /** Returns the name used in errors: the common name, else the first organization, else an empty string. */
    static String displayName(X500Principal name) {
        String common = commonName(name);
        return common.isEmpty() ? part(name, "O") : common;
    }

    private static String part(X500Principal name, String type) {
        try {
            List<Rdn> parts = new LdapName(name.getName()).getRdns();
            for (Rdn each : parts.reversed()) {
                if (each.getType().equalsIgnoreCase(type)) {
                    return String.valueOf(each.getValue());
                }
            }
            return "";
        } catch (InvalidNameException e) {
            return "";
        }
    }
}
