import { describe, expect, it } from 'vitest';
import type { KeyPair } from '../api/records';
import { bytesOf } from './bytes';
import { type Change, compare, isApplied, isDenied, readsFor, stepsFor, transactionErrorText } from './keyTransactions';
import { seededRandom } from './seededRandom';

const MAX_BYTES = 524_288;

function write(key: string, size: number): Change {
    return { write: { key, value: 'A'.repeat(size), flags: 0, index: 0 } };
}

/** The operation count and size of a request with these changes, ignoring limits. */
function costOf(changes: readonly Change[]): [number, number] {
    const operations = changes.flatMap(({ write, remove }) => [
        ...(write
            ? [{ KV: { Verb: 'cas', Key: write.key, Value: write.value, Flags: write.flags, Index: write.index } }]
            : []),
        ...(remove ? [{ KV: { Verb: 'delete-cas', Key: remove.key, Index: remove.index } }] : []),
    ]);
    return [operations.length, bytesOf(JSON.stringify(operations)).length];
}

describe('key changes', () => {
    it('fill transactions up to both limits without exceeding them', () => {
        const next = seededRandom();
        for (let round = 0; round < 4; round++) {
            // Large values hit the byte limit, and small values share one transaction.
            const largest = round % 2 === 0 ? 20 : 140_000;
            const changes = Array.from({ length: 300 }, (_, index): Change => {
                const change = write(`grün/"${index}"`, Math.floor(next() ** 12 * largest) * 4);
                return next() < 0.5 ? change : { ...change, remove: { key: `ö${index}`, index } };
            });
            const steps = stepsFor(changes);
            expect(steps.flatMap((step) => step.changes).every((each, index) => each === changes[index])).toBe(true);
            expect(steps.flatMap((step) => step.changes)).toHaveLength(changes.length);
            steps.forEach((step, index) => {
                const [operations, bytes] = costOf(step.changes);
                if (step.body === undefined) {
                    expect(step.changes).toHaveLength(1);
                    expect(bytes).toBeGreaterThan(MAX_BYTES);
                    return;
                }
                expect(bytesOf(step.body).length).toBe(bytes);
                expect(bytes).toBeLessThanOrEqual(MAX_BYTES);
                expect(operations).toBeLessThanOrEqual(10_000);
                const following = steps[index + 1]?.changes[0];
                if (following) {
                    const [moreOperations, moreBytes] = costOf([...step.changes, following]);
                    expect(moreOperations > 10_000 || moreBytes > MAX_BYTES).toBe(true);
                }
            });
        }
    });

    it('can fill the byte limit exactly', () => {
        const [, empty] = costOf([write('a', 0)]);
        expect(stepsFor([write('a', MAX_BYTES - empty)])[0]?.body).toHaveLength(MAX_BYTES);
        expect(stepsFor([write('a', MAX_BYTES - empty + 1)])[0]?.body).toBeUndefined();
    });

    it('keep all digits of flags', () => {
        const [step] = stepsFor([{ write: { key: 'a', value: '', flags: '18446744073709551615', index: 7 } }]);
        expect(step?.body).toBe('[{"KV":{"Verb":"cas","Key":"a","Value":"","Flags":18446744073709551615,"Index":7}}]');
    });

    it('write a key with a TTL on its own', () => {
        const expiring = { write: { key: 'b', value: '', flags: 0, index: 0, ttlOf: 'old' } };
        expect(stepsFor([expiring, write('a', 0), write('c', 0)]).map(({ body }) => body !== undefined)).toEqual([
            false,
            true,
        ]);
    });

    it('need no requests when there are none', () => {
        expect(stepsFor([])).toEqual([]);
    });
});

describe('compare', () => {
    const pair = (Key: string, Value: string | null, Flags: number | string = 0): [string, KeyPair] => [
        Key,
        { Key, Value, Flags, LockIndex: 0, CreateIndex: 1, ModifyIndex: 9 },
    ];
    const existing = new Map([
        pair('same', 'QQ=='),
        pair('empty', null),
        pair('other', 'QQ=='),
        pair('flag', 'QQ==', 1),
    ]);
    const from = { key: 'old', index: 4 };

    it('classifies keys as added, differing or equal', () => {
        const desired = (key: string, value = 'QQ==') => ({ key, value, flags: 0 });
        const { added, differing, equal } = compare(
            [desired('new'), desired('same'), desired('empty', ''), desired('other', 'Qg=='), desired('flag')],
            existing,
        );
        expect(added.map(({ write }) => [write?.key, write?.index])).toEqual([['new', 0]]);
        expect(differing.map(({ change, before }) => [change.write?.index, before.Key])).toEqual([
            [9, 'other'],
            [9, 'flag'],
        ]);
        expect(equal).toEqual([{}, {}]);
    });

    it('tells a permanent key from one with a TTL', () => {
        const isEqual = (stored: number | undefined, deadline: number | undefined) => {
            const desired = { key: 'same', value: 'QQ==', flags: 0, ...(deadline && { ttl: { of: 'old', deadline } }) };
            return compare([desired], existing, new Map(stored ? [['same', stored]] : [])).equal.length === 1;
        };
        const now = 1.7e12;
        expect([isEqual(now, undefined), isEqual(undefined, now), isEqual(now, now + 60_000)]).not.toContain(true);
        expect(isEqual(now, now + 900)).toBe(true);
    });

    it('sees a change as applied only if all of it is stored', () => {
        const written = (key: string, index: number) => ({ write: { key, value: 'QQ==', flags: 0, index } });
        expect(isApplied([{ ...written('same', 0), remove: from }], existing)).toBe(true);
        expect(isApplied([{ ...written('same', 0), remove: { key: 'other', index: 9 } }], existing)).toBe(false);
        expect(isApplied([written('same', 0), written('flag', 0)], existing)).toBe(false);
        expect(isApplied([written('same', 9)], existing)).toBe(false);
    });

    it('removes a moved key if the target matches, as long as it still does', () => {
        const [step] = stepsFor(compare([{ key: 'same', value: 'QQ==', flags: 0, from }], existing).equal);
        expect(JSON.parse(step?.body ?? '')).toEqual([
            { KV: { Verb: 'check-index', Key: 'same', Index: 9 } },
            { KV: { Verb: 'delete-cas', Key: 'old', Index: 4 } },
        ]);
        expect(compare([{ key: 'new', value: '', flags: 0, from }], existing).added[0]?.remove).toBe(from);
    });
});

describe('key reads', () => {
    it('request at most 128 keys each', () => {
        const bodies = readsFor(Array.from({ length: 130 }, (_, index) => `k${index}`));
        expect(bodies.map((body) => JSON.parse(body).length)).toEqual([128, 2]);
    });
});

describe('a failed transaction', () => {
    it('names the keys that were changed concurrently', () => {
        const Errors = [
            { OpIndex: 0, What: 'failed to set key "a", index is stale' },
            { OpIndex: 1, What: 'failed to delete key "b", index is stale' },
            { OpIndex: 2, What: 'Permission denied: no' },
        ];
        expect(transactionErrorText(JSON.stringify({ Results: null, Errors }))).toBe(
            '"a" was changed by someone else.\n"b" was changed by someone else.\nPermission denied: no',
        );
    });

    it('names the targets that no longer match', () => {
        const Errors = [
            { What: 'failed index check for key "a", current modify index 7 != 5' },
            { What: 'failed to check index, key "b" doesn\'t exist' },
        ];
        expect(transactionErrorText(JSON.stringify({ Errors }))).toBe(
            '"a" was changed by someone else.\n"b" was deleted by someone else.',
        );
    });

    it('does not mistake a key name for a denial', () => {
        const stale = { What: 'failed to set key "Permission denied", index is stale' };
        expect(isDenied(JSON.stringify({ Errors: [stale] }))).toBe(false);
        expect(isDenied(JSON.stringify({ Errors: [stale, { What: 'Permission denied: no' }] }))).toBe(true);
    });

    it('passes other errors through unchanged', () => {
        expect(transactionErrorText('rpc error')).toBe('rpc error');
        expect(transactionErrorText('{}')).toBe('{}');
    });
});
