package dev.praetor.model.acl.rule;

import java.util.Arrays;

/**
 * The levels that the rules assign to a name.
 *
 * @param name in UTF-8
 * @param at the level of the name itself
 * @param beyond the level of longer names with this prefix that have no more specific rule
 */
record NameLevels(byte[] name, Level at, Level beyond) {

    boolean isPrefixOf(byte[] other) {
        return other.length >= name.length && Arrays.equals(name, 0, name.length, other, 0, name.length);
    }
}
