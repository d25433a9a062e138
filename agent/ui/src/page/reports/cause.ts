import type { HistoryRecord, Selection } from '../../api/history';
import type { Report } from '../../api/reports';
import { commonFolder } from '../history/writes';

/** Works out which change an instance rejects. Records are ordered newest first. Pure. */

/** The number of records that one request loads. */
export const SEARCHED_RECORDS = 100;

export interface Cause {
    /** The change's oldest record. */
    readonly record: HistoryRecord;
    readonly keys: number;
    /** Whether the change may have more keys. */
    readonly isPartial: boolean;
    /** The narrowest selection that has all of them. */
    readonly selection: Selection;
}

type Records = readonly HistoryRecord[];
type Rejection = Pick<Report, 'Prefix' | 'Reason' | 'AcceptedIndex'>;

/**
 * An instance repeats its rejection after every later change, so the newest change need not be the cause.
 *
 * @param earlier the prefix's records up to the instance's first rejection
 * @param later those from there to its latest rejection
 */
export function causeOf(report: Rejection, earlier: Records, later: Records = []): Cause | undefined {
    const { Prefix, AcceptedIndex } = report;
    const suspects = AcceptedIndex ? sinceAccepted(report, AcceptedIndex, earlier, later) : guess(report, earlier);
    const change = [...later, ...earlier].filter(({ Index }) => suspects.some((each) => each.Index === Index));
    const oldest = change.at(-1);
    if (oldest === undefined) {
        return undefined;
    }
    const isPartial = [earlier, later].some((page) => page[SEARCHED_RECORDS - 1] === oldest);
    const keys = new Set(change.map(({ Name }) => Name)).size;
    const folder = isPartial ? '' : commonFolder(change);
    const selection =
        keys === 1 && !isPartial
            ? { kind: 'key', name: oldest.Name }
            : { kind: 'key', prefix: folder.startsWith(Prefix) ? folder : Prefix };
    // The records that were not loaded may have the cause.
    const record = isPartial && AcceptedIndex ? { ...oldest, Index: AcceptedIndex + 1 } : oldest;
    return { record, keys, isPartial, selection };
}

/**
 * The cause lies between the last accepted version and the first rejected one. If the instance read several writes at
 * once and names none of them, all are suspect. Later writes matter only once those keys have been edited again, which
 * may have fixed them.
 */
function sinceAccepted(report: Rejection, accepted: number, earlier: Records, later: Records): Records {
    const first = earlier.filter((record) => record.Index > accepted && isEdit(record));
    const edits = [...later.filter(isEdit), ...first];
    const editsOf = ({ Name }: HistoryRecord) => edits.filter((each) => each.Name === Name);
    const remains = (record: HistoryRecord) => {
        const [oldest = record, newest = record] = [editsOf(record).at(-1), editsOf(record)[0]];
        return oldest.Op === 'create' ? newest.Op !== 'delete' : isEdit({ ...oldest, After: newest.After });
    };
    const suspects = first.filter(remains);
    const mayBeFixed = first.length > 0 && suspects.every((record) => later.some(({ Name }) => Name === record.Name));
    const remaining = mayBeFixed ? edits.filter(remains) : suspects;
    const named = namedIn(report, remaining);
    if (named) {
        return editsOf(named).slice(-1);
    }
    return suspects.length > 0 ? suspects : remaining;
}

/**
 * Without an accepted version, takes the newest change of a key that the reason names, or else the newest change. A name
 * does not select the write that first filled the prefix, because undoing that would delete the configuration.
 */
function guess(report: Rejection, records: Records): Records {
    const edits = records.filter(isEdit);
    const updates = edits.filter(({ Op, Index }) => Op !== 'create' || Index !== records.at(-1)?.Index);
    const named = namedIn(report, updates);
    return named ? [named] : edits.slice(0, 1);
}

const isEdit = ({ Before, After }: HistoryRecord) => !Before || !After || Before.Value !== After.Value;

function namedIn({ Reason }: Rejection, records: Records): HistoryRecord | undefined {
    // A plain word may match a key by chance. Properties have dots where their keys have slashes.
    const dotted = (name: string) => `.${name.replaceAll('/', '.')}`;
    const names = (Reason.match(/[\w-]+(?:[./][\w-]+)+/g) ?? []).map(dotted);
    return records.find(({ Name }) => names.some((name) => dotted(Name).endsWith(name)));
}
