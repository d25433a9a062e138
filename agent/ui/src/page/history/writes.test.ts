import { expect, it } from 'vitest';
import { HistoryFeed } from '../../api/HistoryFeed';
import type { HistoryRecord } from '../../api/history';
import { collapseRepeats } from '../../api/repeats';
import { digestOf } from './digest';
import { foldChecks } from './foldChecks';
import { commonFolder, foldWrites, selectionsOf, writeText } from './writes';

const write = (Index: number, Cause: string, names: readonly string[], Op = 'update') =>
    names.map(
        (Name) =>
            ({
                Index,
                Time: new Date(Index * 1000).toISOString(),
                Kind: 'key',
                Name,
                Node: '',
                ID: '',
                Op,
                Author: { Cause, AccessorID: '', Address: '' },
            }) as unknown as HistoryRecord,
    );

const rows = (records: readonly HistoryRecord[]) =>
    foldWrites(foldChecks(collapseRepeats(records))).map(({ record, folded }) =>
        folded.length === 0 ? record.Name : writeText([record, ...folded], false),
    );

it('folds the keys of each write', () => {
    expect(
        rows([
            ...write(5, 'sync', ['shop/b/a', 'shop/b/c']),
            ...write(4, 'sync', ['shop/a', 'shop/b/c']),
            ...write(3, 'sync', ['alone']),
            ...write(2, 'request', ['x', 'y']),
        ]),
    ).toEqual(['2 keys synced in shop/b/', '2 keys synced in shop/', 'alone', '2 keys updated']);
});

it.each([
    [['a/x', 'a/y/z'], [], ['a/']],
    [
        ['a/x', 'a/y'],
        ['b/x', 'b/y'],
        ['a/', 'b/'],
    ],
    [['p/a/x', 'p/a/y'], ['p/x', 'p/y'], ['p/']],
    [['p/a'], ['p/b'], ['p/a', 'p/b']],
    [['p/a', 'p/b'], ['p/c', 'p/d'], ['p/']],
    [[], ['a/x', 'a/y', 'a'], ['a/', 'a']],
    [[], [...'abcdefghi'], []],
])('a write that deletes %j and sets %j is undone through %j', (deleted, set, expected) => {
    const records = [...write(1, 'request', set, 'create'), ...write(1, 'request', deleted, 'delete')];
    expect(selectionsOf(records).map(({ name, prefix }) => name ?? prefix)).toEqual(expected);
});

it('keeps frequent syncs of the same keys whole', () => {
    const syncs = [5, 4, 3, 2, 1].flatMap((index) => write(index, 'sync', ['a', 'b']));
    expect(rows(syncs)).toEqual(Array(5).fill('2 keys synced'));
});

it('ends a common folder at a slash', () => {
    expect(commonFolder(write(1, 'sync', ['a/shop/x', 'a/shop-dev/x']))).toBe('a/');
    expect(commonFolder(write(1, 'sync', ['a//x', 'b']))).toBe('');
});

it('skips the rest of a large sync, unless a filter has to search it', async () => {
    const names = Array.from({ length: 5000 }, (_, index) => `big/${index}`);
    const records = [...write(9, 'sync', names), ...write(8, 'request', ['older'])];
    const read = async (path: string) => {
        const query = new URLSearchParams(path.split('?')[1]);
        const start = Number(query.get('after'));
        const found = records.slice(start).filter(({ Index }) => Index <= Number(query.get('until')));
        const next = found.length > 100 ? String(start + 100) : undefined;
        return { records: found.slice(0, 100), index: 9, next, permissions: '' };
    };
    const load = async (filter: string) =>
        rows((await new HistoryFeed('/history?until=9&dc=a', read, digestOf(filter, true, 20)).loadNewer()).records);
    expect(await load('')).toEqual(['100 keys synced in big/', 'older']);
    expect(await load('big/345')).toEqual(['big/345']);
});
