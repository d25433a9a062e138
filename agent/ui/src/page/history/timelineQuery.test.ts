import { expect, it } from 'vitest';
import type { HistoryRecord } from '../../api/history';
import { filterFor, localInputValue, parseFilter, parsePoint } from './timelineQuery';

it('splits the filter', () => {
    expect(parseFilter('')).toEqual({ prefix: undefined, node: undefined, rest: '' });
    expect(parseFilter('author:"CI bot" "app/my key" node:web1')).toEqual({
        prefix: 'app/my key',
        node: 'web1',
        rest: 'author:"CI bot"',
    });
    expect(parseFilter('locks/node:1/').prefix).toBe('locks/node:1/');
    expect(parseFilter('app:colour app/db')).toEqual({ rest: 'app:colour app/db' });
    expect(parseFilter('-traffic app/ -node:web1 /x$/')).toEqual({
        prefix: 'app/',
        node: undefined,
        rest: '-traffic -node:web1 /x$/',
    });
});

it('builds a filter for any name', () => {
    for (const Name of ['app/colour', '-x', '/a/', 'node:1', 'two  spaces']) {
        const filter = filterFor({ Name, Node: 'web 1' } as HistoryRecord);
        expect(parseFilter(filter)).toEqual({ prefix: Name, node: 'web 1', rest: '' });
    }
});

it('parses durations and times', () => {
    expect(parsePoint('1h30m', 6_000_000)).toBe(600_000);
    expect(parsePoint('1970-01-01T00:00:01Z', 0)).toBe(1000);
    expect(parsePoint('', 0)).toBeUndefined();
    expect(parsePoint('soon', 0)).toBeUndefined();
});

it('formats a time that parses back as local time', () => {
    const time = Date.parse('2026-10-01T14:02:07Z');
    expect(new Date(localInputValue(time)).getTime()).toBe(time);
});
