package dev.praetor.gossip;

import java.util.Map;

/**
 * The aggregated responses to a keyring operation (wire-gossip.md section 9).
 *
 * @param members the number of members alive when the query was sent
 * @param responses the number of members that responded
 * @param errors the number of members that responded with an error
 * @param messages messages by member name
 * @param keys the number of members that have each key, by Base64 key
 * @param primaryKeys the number of members that use each key as primary, by Base64 key
 * @param error the overall error, such as {@code 1/3 nodes reported failure}; empty on success
 */
public record KeyringResult(
        int members,
        int responses,
        int errors,
        Map<String, String> messages,
        Map<String, Integer> keys,
        Map<String, Integer> primaryKeys,
        String error) {}
