import { describe, expect, it } from 'vitest';
import { checkRules, placeOf } from './rules';

/** Formats each diagnostic as line:column and the marked text. Warnings start with a question mark. */
function diagnostics(text: string): readonly string[] {
    return checkRules(text).map((diagnostic) => {
        const { line, column } = placeOf(text, diagnostic.at);
        return `${diagnostic.isHint ? '?' : ''}${line}:${column} ${text.slice(diagnostic.at, diagnostic.end)}`;
    });
}

describe('checkRules', () => {
    it.each([
        '',
        'key "x" { policy = "list" }',
        'acl = "read"\noperator = "deny"\nmesh = "write"',
        'service_prefix "" { policy = "deny" intentions = "deny" }',
        'session "s" { policy = "deny" }\nsession "s" { policy = "read" }',
        'query "q" { policy = "write" }\n# comment\n// other /* third */',
        'key = { "x" = { policy = "read" } }',
        'key { x { policy = "read" } }',
        'acl = ""',
        `key "\${a "b" {c}}" { policy = "read" }`,
        '{"key": {"x": {"policy": "read"}}, "acl": "read"}',
        '{"key": [{"x": [{"policy": "read"}]}]}',
        '{}',
    ])('accepts %j', (text) => {
        expect(diagnostics(text)).toEqual([]);
    });
    it.each([
        ['acl = "list"', '1:7 "list"'],
        ['acl = read', '1:7 read'],
        ['acl "a" { policy = "read" }', '1:1 acl'],
        ['acl = "read"\nacl = "read"', '2:1 acl'],
        ['key "é" { policy = "x" }', '1:20 "x"'],
        ['key "a" {\n  policy = "read"\n', '1:9 {'],
        ['key "a" { policy = "read" } }', '1:29 }'],
        ['key "a" { }', '1:1 key'],
        ['key "a" "b" { policy = "read" }', '1:9 "b"'],
        ['key_prefix "a" = "read"', '1:1 key_prefix'],
        ['key "a', '1:5 "a'],
        ['node "n" { policy = "list" }', '1:21 "list"'],
        ['service "web" { intentions = "write" }', '1:1 service'],
        ['key "x" { policy = "read" policy = "write" }', '1:27 policy'],
        ['{"key": {"x": {"policy": "read"} "y": 1}}', '1:34 "y"'],
    ])('finds the error in %j', (text, diagnostic) => {
        expect(diagnostics(text)).toEqual([diagnostic]);
    });
    it.each([
        ['keys "a" { policy = "read" }', '?1:1 keys'],
        ['partition "a" { policy = "read" }', '?1:1 partition'],
        ['acl = "READ"', '?1:7 "READ"'],
        ['key { policy = "read" }', '?1:1 key'],
        ['node "n" { policy = "read" intentions = "read" }', '?1:28 intentions'],
    ])('warns about the ineffective rule in %j', (text, hint) => {
        expect(diagnostics(text)).toEqual([hint]);
    });
});
