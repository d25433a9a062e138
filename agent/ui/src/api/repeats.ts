import { type HistoryRecord, isOfSync } from './history';

/**
 * Collapses repeated changes. A series is a run of records with the same object, operation and author. Servers collapse
 * each page by the same rules (`CollapsedPage.java`); this joins their pages and the live updates. Restores and
 * syncs form no series, because each has its own row. Pure.
 */

/** A series keeps this many records, and counts the rest on the last one. */
const LISTED = 3;
const MAX_GAP_MS = 15 * 60_000;

export const seriesKey = ({ Kind, Name, Node, ID, Op, Author }: HistoryRecord) =>
    JSON.stringify([Kind, Name, Node, ID, Op, Author]);

/** The time of the oldest change that a record stands for. */
export const firstTimeOf = (record: HistoryRecord) => record.RepeatsSince ?? record.Time;

/** The number of changes that the records stand for. */
export const changesIn = (records: readonly HistoryRecord[]) =>
    records.reduce((sum, { Repeats = 0 }) => sum + 1 + Repeats, 0);

/** Groups records into series. Both are ordered newest first. */
export function seriesIn(records: readonly HistoryRecord[]): readonly (readonly HistoryRecord[])[] {
    const all: HistoryRecord[][] = [];
    const open = new Map<string, HistoryRecord[]>();
    for (const record of records) {
        const key = seriesKey(record);
        const series = record.Kind === 'restore' || isOfSync(record) ? undefined : open.get(key);
        const last = series?.at(-1);
        if (series && last && Date.parse(firstTimeOf(last)) - Date.parse(record.Time) <= MAX_GAP_MS) {
            series.push(record);
        } else {
            const started = [record];
            open.set(key, started);
            all.push(started);
        }
    }
    return all;
}

/** Keeps the newest records of each series and counts the others, so that a busy object cannot fill the list. */
export function trimRepeats(records: readonly HistoryRecord[]): readonly HistoryRecord[] {
    const replacements = new Map<HistoryRecord, readonly HistoryRecord[]>();
    for (const series of seriesIn(records)) {
        const [last, ...omitted] = series.slice(LISTED - 1);
        const oldest = omitted.at(-1);
        if (last && oldest) {
            const Repeats = (last.Repeats ?? 0) + changesIn(omitted);
            replacements.set(last, [{ ...last, Repeats, RepeatsSince: firstTimeOf(oldest) }]);
            for (const record of omitted) {
                replacements.set(record, []);
            }
        }
    }
    return records.flatMap((record) => replacements.get(record) ?? record);
}

/**
 * Replaces each long series with its newest record, which then counts all the others. The records of a short series stay
 * where they are, because a few edits are what a reader looks for.
 */
export function collapseRepeats(records: readonly HistoryRecord[]): readonly HistoryRecord[] {
    const replacements = new Map<HistoryRecord, readonly HistoryRecord[]>();
    for (const series of seriesIn(records).filter((each) => changesIn(each) > LISTED)) {
        const summary = { Repeats: changesIn(series) - 1, RepeatsSince: firstTimeOf(series.at(-1) as HistoryRecord) };
        for (const [position, record] of series.entries()) {
            replacements.set(record, position === 0 ? [{ ...record, ...summary }] : []);
        }
    }
    return records.flatMap((record) => replacements.get(record) ?? record);
}
