import { type HistoryRecord, isOfSync } from '../../api/history';
import { folderOf } from '../../route/address';
import { count } from '../../text/numbers';
import type { Entry } from './foldChecks';

/** Presents the records of a `kv sync` as one change. Pure. */

const isSameSync = (a: HistoryRecord, b: HistoryRecord) => a.Index === b.Index && isOfSync(a) && isOfSync(b);

/** Folds the records of each sync into its first. */
export function foldSyncs(entries: readonly Entry[]): readonly Entry[] {
    const rows: Entry[] = [];
    for (const { record, folded } of entries) {
        const previous = rows.at(-1);
        if (previous && isSameSync(previous.record, record)) {
            previous.folded.push(record);
        } else {
            rows.push({ record, folded: [...folded] });
        }
    }
    return rows;
}

/** A list that has loaded this many records of a sync skips its others, which may be thousands. */
export const LISTED_KEYS = 100;

/** The index below a sync that ends the list with at least `listed` records, if there is one. */
export function indexBelowLongSync(records: readonly HistoryRecord[], listed: number): number | undefined {
    const [first, last] = [records.at(-listed), records.at(-1)];
    return first && last && isSameSync(first, last) ? last.Index - 1 : undefined;
}

/** The deepest folder that contains all the keys. */
export function commonFolder(records: readonly HistoryRecord[]): string {
    let folder = folderOf(records[0]?.Name ?? '');
    for (const { Name } of records) {
        while (!Name.startsWith(folder)) {
            folder = folderOf(folder.slice(0, -1));
        }
    }
    return folder;
}

/** Such as "3 keys synced in shop/". If records may be missing, their folder is unknown, and so may be their `total`. */
export function syncText(records: readonly HistoryRecord[], isPartial: boolean, total?: number): string {
    const folder = isPartial ? '' : commonFolder(records);
    return `${count(total ?? records.length)}${isPartial && total === undefined ? ' or more' : ''} keys synced${folder && ` in ${folder}`}`;
}
