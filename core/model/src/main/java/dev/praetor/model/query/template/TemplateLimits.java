package dev.praetor.model.query.template;

import dev.praetor.model.filter.GoRegexp;

/** Bounds the time and memory that compiling and rendering a template take. Consul has no such limits. */
final class TemplateLimits {

    /** Four times the length of a DNS name. */
    static final int MAX_NAME = 1_024;

    /** Characters in all strings of one template that contain expressions. */
    static final int MAX_SOURCE = 65_536;

    /** Characters that variables and {@code match} insert in one rendering. */
    static final int MAX_INSERTED = 65_536;

    /** States times capturing groups: the matcher keeps the positions of all groups for every active state. */
    static final long MAX_CAPTURE_SLOTS = 250_000;

    private TemplateLimits() {}

    static void checkName(String field, String name) {
        if (name.length() > MAX_NAME) {
            throw TemplateException.overLimit(
                    field + " has " + name.length() + " characters, but templates allow at most " + MAX_NAME);
        }
    }

    static void checkSource(String path, long length) {
        if (length > MAX_SOURCE) {
            throw TemplateException.overLimit("Template is too large at Service" + path
                    + ": strings with expressions may total at most " + MAX_SOURCE + " characters");
        }
    }

    static void checkInserted(long length) {
        if (length > MAX_INSERTED) {
            throw TemplateException.overLimit(
                    "Template output is too large: expressions may insert at most " + MAX_INSERTED + " characters");
        }
    }

    static void checkPattern(GoRegexp pattern) {
        if (captureSlots(pattern) > MAX_CAPTURE_SLOTS) {
            throw TemplateException.overLimit("Bad Regexp: too many capturing groups (" + pattern.groupCount()
                    + ") for an expression of " + pattern.size() + " states; their product may be at most "
                    + MAX_CAPTURE_SLOTS + ", use (?:...) for groups that match() does not need");
        }
    }

    static long captureSlots(GoRegexp pattern) {
        return (long) pattern.size() * pattern.groupCount();
    }
}
