import { expect, it } from 'vitest';
import { ApiError } from './client';
import { HistoryFeed } from './HistoryFeed';
import type { HistoryPage, HistoryRecord } from './history';

/** A journal with one record per index and pages of three. */
function journal(newest: number) {
    const state = { oldest: 1, newest, permissions: 'all' };
    const read = async (path: string): Promise<HistoryPage> => {
        const query = new URLSearchParams(path.split('?')[1]);
        const since = Number(query.get('since') ?? state.oldest - 1);
        if (since < state.oldest - 1 || since > state.newest) {
            throw new ApiError(since > state.newest ? 400 : 410, 'No such point.');
        }
        const first = Number(query.get('after') ?? state.newest + 1) - 1;
        const indexes = [first, first - 1, first - 2].filter((index) => index > since);
        return {
            records: indexes.map((Index) => ({ Index }) as HistoryRecord),
            index: state.newest,
            permissions: state.permissions,
            next: first - 3 > since ? String(first - 2) : undefined,
        };
    };
    return { state, feed: new HistoryFeed('/v1/praetor/history', read) };
}

const indexesOf = async (page: Promise<HistoryPage>) => (await page).records.map(({ Index }) => Index);

it('grows at both ends without gaps or duplicates, also when the loads overlap', async () => {
    const { state, feed } = journal(5);
    expect(await indexesOf(feed.loadNewer())).toEqual([5, 4, 3]);
    state.newest = 7;
    void feed.loadOlder();
    void feed.loadNewer();
    void feed.loadOlder();
    expect(await indexesOf(feed.loadNewer())).toEqual([7, 6, 5, 4, 3, 2, 1]);
});

it('keeps the same list while nothing is written', async () => {
    const { feed } = journal(5);
    const { records } = await feed.loadNewer();
    expect((await feed.loadNewer()).records).toBe(records);
});

it.each([
    ['more than a page is new', { newest: 20 }, [20, 19, 18]],
    ['the journal was truncated', { oldest: 8, newest: 8 }, [8]],
    ['the cluster was replaced', { newest: 2 }, [2, 1]],
    ['the token lost access to some records', { oldest: 5, permissions: 'fewer' }, [5]],
])('starts again if %s', async (_, change, expected) => {
    const { state, feed } = journal(5);
    await feed.loadNewer();
    Object.assign(state, change);
    expect(await indexesOf(feed.loadNewer())).toEqual(expected);
});
