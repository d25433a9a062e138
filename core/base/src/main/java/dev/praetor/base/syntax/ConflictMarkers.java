package dev.praetor.base.syntax;

import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Finds an unresolved merge conflict. It takes all three markers, because one alone may be a ruler. Pure. */
final class ConflictMarkers {

    static final String OPENING = "<<<<<<<";

    private ConflictMarkers() {}

    static @Nullable SyntaxError check(Syntax syntax, byte[] text) {
        Iterator<String> lines =
                new String(text, StandardCharsets.ISO_8859_1).lines().iterator();
        int opened = 0;
        boolean divided = false;
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            if (opened == 0) {
                opened = isMarker(line, OPENING) ? number : 0;
            } else if (!divided) {
                divided = line.equals("=======");
            } else if (isMarker(line, ">>>>>>>")) {
                return new SyntaxError(syntax, opened, 1, "this is a merge conflict marker; resolve the conflict");
            }
        }
        return null;
    }

    private static boolean isMarker(String line, String marker) {
        return line.startsWith(marker) && (line.length() == marker.length() || line.charAt(marker.length()) == ' ');
    }
}
