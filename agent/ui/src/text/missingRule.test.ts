import { describe, expect, it } from 'vitest';
import { denialKind, parseDenial } from './missingRule';

const token = "Permission denied: token with AccessorID '1b2c' lacks permission";

describe('the denied permission', () => {
    it.each([
        [`${token} 'key:write' on "app/colour"`, { resource: 'key', access: 'write', segment: 'app/colour' }],
        [`${token} 'acl:read'`, { resource: 'acl', access: 'read', segment: '' }],
        [`${token} 'node:read' on "any node"`, { resource: 'node', access: 'read', segment: '' }],
        ['Permission denied', undefined],
    ])('for %s', (denial, permission) => {
        expect(parseDenial(denial)).toEqual(permission);
    });
    it.each(['app/colour', 'a"b', 'a\\b', 'ü\n', ''])('has the name %s', (name) => {
        expect(parseDenial(`${token} 'key:read' on ${JSON.stringify(name)}`)?.segment).toBe(name);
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
