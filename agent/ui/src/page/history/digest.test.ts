import { expect, it } from 'vitest';
import { HistoryFeed } from '../../api/HistoryFeed';
import type { HistoryRecord } from '../../api/history';
import { collapseRepeats } from '../../api/repeats';
import { digestOf } from './digest';

/** A journal whose server collapses nothing. */
function journal(filter = '') {
    const records: HistoryRecord[] = [];
    const state = { now: 0, requests: 0 };
    const write = (Name: string, times = 1, Description = 'app') => {
        for (let count = 0; count < times; count += 1) {
            state.now += 500;
            const Author = { Cause: 'request', AccessorID: '', Description, Address: '' };
            const Time = new Date(state.now).toISOString();
            const Index = records.length + 1;
            records.unshift({
                Index,
                Time,
                Kind: 'key',
                Name,
                Node: '',
                ID: '',
                Op: 'update',
                Author,
                Before: {},
                After: {},
            });
        }
    };
    const read = async (path: string) => {
        state.requests += 1;
        const query = new URLSearchParams(path.split('?')[1]);
        const found = records.filter(
            ({ Index }) => Index > Number(query.get('since')) && Index < Number(query.get('after') ?? Infinity),
        );
        const next = found.length > 100 ? String(found[99]?.Index) : undefined;
        return { records: found.slice(0, 100), index: records.length, next, permissions: '' };
    };
    const feed = new HistoryFeed('/v1/praetor/history', read, digestOf(filter, true, 5));
    const rows = async (page = feed.loadNewer()) =>
        collapseRepeats((await page).records).map(({ Name, Repeats = 0 }) => `${Name} ${Repeats + 1}`);
    return { state, write, feed, rows };
}

it('counts interleaved series across pages and live updates, and keeps few records', async () => {
    const { write, feed, rows } = journal();
    write('setting');
    for (let count = 0; count < 150; count += 1) {
        write('a');
        write('b');
    }
    expect(await rows()).toEqual(['b 150', 'a 150', 'setting 1']);
    write('a', 2);
    expect(await rows()).toEqual(['a 152', 'b 150', 'setting 1']);
    expect((await feed.loadNewer()).records).toHaveLength(7);
});

it('keeps apart a few edits, other authors and changes after a pause', async () => {
    const { state, write, rows } = journal();
    write('a', 4);
    state.now += 15 * 60_000;
    write('a', 5);
    write('a', 1, 'person');
    write('a', 5);
    write('b', 3);
    expect(await rows()).toEqual(['b 1', 'b 1', 'b 1', 'a 10', 'a 1', 'a 4']);
});

it('reads a bounded number of pages past excluded records', async () => {
    const { state, write, feed, rows } = journal('-traffic -author:cron');
    write('setting');
    write('job', 1, 'cron');
    write('traffic/n', 700);
    expect(await rows()).toEqual([]);
    expect(state.requests).toBe(5);
    expect(await rows(feed.loadOlder())).toEqual(['setting 1']);
});
