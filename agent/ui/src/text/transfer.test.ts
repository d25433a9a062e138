import { describe, expect, it } from 'vitest';
import { desiredKeysFor, destinationError, targetOf } from './transfer';

describe('the destination', () => {
    it.each([
        ['a/b', 'c', 'c'],
        ['a/b', 'c/', 'c/b'],
        ['a/b/', 'c', 'c/'],
        ['a/b/', 'c/', 'c/'],
        ['a/b/', '', ''],
    ])('of %j with input %j is %j', (from, typed, to) => {
        expect(targetOf(from, typed)).toBe(to);
    });

    it.each([
        ['a', 'b', undefined],
        ['a', '', 'Enter a name.'],
        ['a', 'a', 'The new name must be different.'],
        ['a/', 'a/b/', 'The destination cannot be inside the source folder.'],
        ['a', '/b', 'The name must not begin with a slash.'],
        ['a/', 'ab/', undefined],
        ['a/b/', 'a/', undefined],
    ])('from %j to %j: %s', (from, to, expected) => {
        expect(destinationError(from, to)).toBe(expected);
    });
});

describe('copied or moved keys', () => {
    const pair = (Key: string) => ({ Key, Value: 'eA==', Flags: 3, LockIndex: 0, CreateIndex: 1, ModifyIndex: 5 });

    it('keep their value and flags', () => {
        expect(desiredKeysFor([pair('a/x'), pair('a/b/y')], 'a/', 'c/', false)).toEqual([
            { key: 'c/x', value: 'eA==', flags: 3 },
            { key: 'c/b/y', value: 'eA==', flags: 3 },
        ]);
        expect(desiredKeysFor([pair('a')], 'a', 'c', true)).toEqual([
            { key: 'c', value: 'eA==', flags: 3, from: { key: 'a', index: 5 } },
        ]);
    });

    it('cannot overwrite each other', () => {
        expect(() => desiredKeysFor([pair('a/b/x'), pair('a/b/b/x')], 'a/b/', 'a/', true)).toThrow('"a/b/x"');
    });
});
