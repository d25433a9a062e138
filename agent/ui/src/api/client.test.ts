import { describe, expect, it } from 'vitest';
import { parseJson, withQuery } from './client';

describe('parseJson', () => {
    it('keeps every digit of key flags', () => {
        const text = '[{"Key": "\\"Flags\\":12345678901234567", "Flags": 18446744073709551615}, {"Flags": 42}]';
        expect(parseJson(text)).toEqual([
            { Key: '"Flags":12345678901234567', Flags: '18446744073709551615' },
            { Flags: 42 },
        ]);
    });
});

describe('withQuery', () => {
    it('omits undefined parameters and escapes the rest', () => {
        expect(withQuery('/v1/kv/', { keys: true, dc: undefined, separator: '/' })).toBe('/v1/kv/?keys&separator=%2F');
        expect(withQuery('/v1/kv/?keys', { index: 4 })).toBe('/v1/kv/?keys&index=4');
    });
});
