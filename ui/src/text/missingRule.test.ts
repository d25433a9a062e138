import { describe, expect, it } from 'vitest';
import { denialKind, escapeName, missingRule, unescapeName } from './missingRule';

const token = "Permission denied: token with AccessorID '1b2c' lacks permission";

describe('the missing rule', () => {
    it.each([
        [`${token} 'key:write' on "app/colour"`, 'key "app/colour" {\n  policy = "write"\n}'],
        [`${token} 'key:read' on "a\\"b"`, 'key "a\\"b" {\n  policy = "read"\n}'],
        [`${token} 'acl:read'`, 'acl = "read"'],
        [`${token} 'node:read' on "any node"`, 'node_prefix "" {\n  policy = "read"\n}'],
        [`${token} 'intention:write' on "web"`, 'service "web" {\n  policy = "read"\n  intentions = "write"\n}'],
        ['Permission denied', undefined],
    ])('for %s', (denial, rule) => {
        expect(missingRule(denial)).toBe(rule);
    });
    it.each(['app/colour', 'a"b', 'a\\b', 'ü\n', ''])('round-trips the name %s', (name) => {
        expect(unescapeName(escapeName(name))).toBe(name);
    });
});

describe('the kind of an ACL error', () => {
    it.each([
        ['ACL not found', 'token-lost'],
        ['rpc error making call: ACL not found', 'token-lost'],
        ['token does not exist: ACL not found', 'denied'],
        ['ACL not found: auth method "x" not found', 'denied'],
        ['ACL support disabled', 'off'],
        [
            'ACL system must be bootstrapped before making any requests that require authorization: ACL not found',
            'no-tokens-yet',
        ],
        [`${token} 'acl:read'`, 'denied'],
    ])('%s', (message, kind) => {
        expect(denialKind(message)).toBe(kind);
    });
});
