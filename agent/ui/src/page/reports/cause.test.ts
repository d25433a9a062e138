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

const undoOf = (AcceptedIndex: number, Reason: string, earlier: HistoryRecord[], later: HistoryRecord[] = []) => {
    const cause = causeOf({ Prefix: 'shop/', Reason, AcceptedIndex }, earlier, later);
    return cause && `${cause.selection.name ?? cause.selection.prefix} from ${cause.record.Index}`;
};

it('blames the first rejected write, whatever the reason names', () => {
    for (const reason of ['', 'pool.size is too small', 'see shop/motd']) {
        expect(undoOf(6, reason, RECORDS.slice(2), RECORDS.slice(0, 2))).toBe('shop/settings.json from 7');
    }
});

it('returns a key that was rejected twice to its accepted value', () => {
    expect(undoOf(6, 'a.yml', [edit(7, 'shop/a.yml')], [edit(8, 'shop/a.yml', 'worse')])).toBe('shop/a.yml from 7');
});

it('undoes all writes that the instance read at once, unless it names one', () => {
    expect(undoOf(6, '', RECORDS)).toBe('shop/ from 7');
    expect(undoOf(6, 'settings.json', RECORDS)).toBe('shop/settings.json from 7');
    const many = Array.from({ length: SEARCHED_RECORDS }, (_, n) => edit(500 - n, 'shop/a'));
    expect(undoOf(6, '', many)).toBe('shop/ from 7');
});

it('moves on to a second bad change once the first is undone or fixed', () => {
    const undone = { ...edit(9, 'shop/a', 'old'), Before: { Value: 'new' } };
    expect(undoOf(6, '', [edit(7, 'shop/a')], [undone, edit(8, 'shop/b')])).toBe('shop/b from 8');
    const fixed = edit(9, 'shop/a', 'fixed');
    expect(undoOf(6, 'shop/b', [edit(7, 'shop/a')], [fixed, edit(8, 'shop/b')])).toBe('shop/b from 8');
});

it('blames nothing if history no longer has the cause', () => {
    expect(undoOf(2, '', [], RECORDS)).toBeUndefined();
});
