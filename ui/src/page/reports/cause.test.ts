import { expect, it } from 'vitest';
import type { HistoryRecord } from '../../api/history';
import { causeOf, SEARCHED_RECORDS } from './cause';

const edit = (Index: number, Name: string, Value = 'new'): HistoryRecord => ({
    Index,
    Name,
    Time: '',
    Kind: 'key',
    Node: '',
    ID: '',
    Op: 'update',
    Author: { Cause: 'sync', AccessorID: '', Description: '', Address: '' },
    Before: { Value: 'old' },
    After: { Value },
});

const RECORDS = [
    edit(9, 'shop/lock', 'old'),
    edit(8, 'shop/motd'),
    edit(7, 'shop/settings.json'),
    edit(6, 'shop/pool/size'),
    edit(6, 'shop/pool/idle'),
];

it.each([
    ['the size is too small', 8, { name: 'shop/motd' }],
    ['cannot parse settings.json.', 7, { name: 'shop/settings.json' }],
    ['pool.size: too small', 6, { prefix: 'shop/pool/' }],
])('finds the change for "%s"', (Reason, Index, selection) => {
    expect(causeOf({ Prefix: 'shop/', Reason }, RECORDS)).toMatchObject({ record: { Index }, selection });
});

it('blames the first import only if nothing has changed since', () => {
    const report = { Prefix: 'shop/', Reason: 'pool.size is less than the idle count' };
    const imported = RECORDS.slice(-2).map((record): HistoryRecord => ({ ...record, Op: 'create' }));
    expect(causeOf(report, [edit(7, 'shop/pool/idle'), ...imported])?.record.Index).toBe(7);
    expect(causeOf(report, imported)?.record.Index).toBe(6);
});

it('selects all keys of a change, and none outside the prefix', () => {
    const prefixOf = (records: HistoryRecord[]) => causeOf({ Prefix: 'a/shop', Reason: '' }, records)?.selection.prefix;
    expect(prefixOf([edit(1, 'a/shop.yml'), edit(1, 'a/shop-eu.yml')])).toBe('a/shop');
    expect(prefixOf(Array.from({ length: SEARCHED_RECORDS }, (_, n) => edit(1, `a/shop/b/${n}`)))).toBe('a/shop');
    expect(prefixOf([])).toBeUndefined();
});
