import { ApiError, withQuery } from './client';
import type { HistoryPage, HistoryRecord } from './history';

/** Beyond this many records, new ones restart the list, so that an open page cannot grow without bound. */
const MAX_RECORDS = 2_000;

/** One load reads at most this many pages in search of rows to show. */
const MAX_PAGES = 5;

/** Reduces the records to those that a list needs. */
export interface Digest {
    /** Must give the same result whether it is applied once or after each page. */
    readonly reduce: (records: readonly HistoryRecord[]) => readonly HistoryRecord[];
    /** The number of rows that the reduced records take. */
    readonly rowsIn: (records: readonly HistoryRecord[]) => number;
    /** A load continues with older pages until it has added this many rows. */
    readonly wantedRows: number;
    /** The index to continue at, if the list does not need the remaining records of its oldest write. */
    readonly skipTo?: (records: readonly HistoryRecord[]) => number | undefined;
}

const EVERY_RECORD: Digest = { reduce: (records) => records, rowsIn: (records) => records.length, wantedRows: 0 };

/** A list of history records that grows at both ends. Its requests run one at a time. */
export class HistoryFeed {
    private page: HistoryPage | undefined;
    private queue: Promise<unknown> = Promise.resolve();

    constructor(
        private readonly path: string,
        private readonly read: (path: string) => Promise<HistoryPage>,
        private readonly digest = EVERY_RECORD,
    ) {}

    /** Loads the first page, or the records since the last call. */
    loadNewer(): Promise<HistoryPage> {
        return this.update(async (page) => {
            if (page === undefined) {
                return this.readFirst();
            }
            const newer = await this.readAdjacent(page, { since: page.index });
            if (newer?.records.length === 0 && newer.next === undefined) {
                return { ...page, index: newer.index };
            }
            if (newer === undefined || newer.next !== undefined || page.records.length > MAX_RECORDS) {
                return this.readFirst();
            }
            return { ...page, records: this.digest.reduce([...newer.records, ...page.records]), index: newer.index };
        });
    }

    /** Appends older records. */
    loadOlder(): Promise<HistoryPage> {
        return this.update(async (page) => {
            const goal = this.digest.rowsIn(page?.records ?? []) + Math.max(1, this.digest.wantedRows);
            return (page && (await this.extend(page, goal, MAX_PAGES))) ?? this.readFirst();
        });
    }

    private async readFirst(): Promise<HistoryPage> {
        const response = await this.read(this.path);
        const first = { ...response, records: this.digest.reduce(response.records) };
        return (await this.extend(first, this.digest.wantedRows, MAX_PAGES - 1)) ?? first;
    }

    /** Appends pages until the list has `goal` rows. Returns undefined if the list must start again. */
    private async extend(loaded: HistoryPage, goal: number, maxPages: number): Promise<HistoryPage | undefined> {
        let page = loaded;
        for (
            let left = maxPages;
            left > 0 && page.next !== undefined && this.digest.rowsIn(page.records) < goal;
            left -= 1
        ) {
            const until = this.digest.skipTo?.(page.records);
            const older = await this.readAdjacent(page, until === undefined ? { after: page.next } : { until });
            if (older === undefined) {
                return undefined;
            }
            page = { ...page, records: this.digest.reduce([...page.records, ...older.records]), next: older.next };
        }
        return page;
    }

    /** Returns undefined if the loaded records are no longer valid, so that the list must start again. */
    private async readAdjacent(
        loaded: HistoryPage,
        query: { since: number } | { after: string } | { until: number },
    ): Promise<HistoryPage | undefined> {
        try {
            const path = 'until' in query ? this.path.replace(/\buntil=[^&]*&?/, '') : this.path;
            const adjacent = await this.read(withQuery(path, query));
            return adjacent.permissions === loaded.permissions ? adjacent : undefined;
        } catch (error) {
            // The journal no longer has that index, or the cluster was replaced and has not reached it.
            if (error instanceof ApiError && (error.status === 410 || error.status === 400)) {
                return undefined;
            }
            throw error;
        }
    }

    private update(load: (page: HistoryPage | undefined) => Promise<HistoryPage>): Promise<HistoryPage> {
        const result = this.queue.then(async () => {
            this.page = await load(this.page);
            return this.page;
        });
        this.queue = result.catch(() => undefined);
        return result;
    }
}
