import type { Digest } from '../../api/HistoryFeed';
import { type HistoryRecord, isOfSync } from '../../api/history';
import { collapseRepeats, trimRepeats } from '../../api/repeats';
import { filterOf, type Properties } from '../../text/match';
import { actionOf, authorOf, field, instanceOf, isOfHealth, labelOf, subjectOf } from './describe';
import { trialOf } from './trials';
import { foldWrites, indexBelowLongWrite, LISTED_KEYS } from './writes';

/** The properties that a history filter searches. */
const propertiesOf = (record: HistoryRecord, own: string | undefined): Properties => {
    const { Keys = [], Canaries = [] } = trialOf(record) ?? {};
    return {
        name: [
            record.Name,
            subjectOf(record).name,
            record.ID,
            instanceOf(record),
            ...Keys,
            ...Canaries.flatMap((each) => [each.ServiceName, each.ServiceID]),
        ],
        node: [record.Node, ...Canaries.map((each) => each.Node)],
        kind: [record.Kind, labelOf(record)],
        action: [
            actionOf(record, own),
            isOfSync(record) ? 'synced' : '',
            ...(isOfHealth(record) ? [record.Before, record.After].map((version) => field(version, 'Status')) : []),
        ],
        author: [authorOf(record, own), record.Author.AccessorID, record.Author.Address],
        message: [record.Author.Message ?? ''],
    };
};

interface DigestOptions {
    /** The accessor ID of the user's token. */
    readonly own?: string | undefined;
    /** How many records of a write are enough. */
    readonly listedKeys?: number;
    /** Selects the records that the servers cannot. */
    readonly only?: ((record: HistoryRecord) => boolean) | undefined;
}

/** Keeps the records that match a filter and, if the list collapses, only a few of each series or write. Pure. */
export function digestOf(filter: string, collapses: boolean, wantedRows: number, options: DigestOptions = {}): Digest {
    const { own, listedKeys = LISTED_KEYS, only } = options;
    const matches = filterOf(filter);
    return {
        reduce: (records) => {
            const selected = only ? records.filter(only) : records;
            const kept = filter === '' ? selected : selected.filter((record) => matches(propertiesOf(record, own)));
            return collapses ? trimRepeats(kept) : kept;
        },
        rowsIn: (records) =>
            (collapses ? foldWrites(collapseRepeats(records).map((record) => ({ record, folded: [] }))) : records)
                .length,
        wantedRows,
        skipTo: (records) => (collapses && filter === '' ? indexBelowLongWrite(records, listedKeys) : undefined),
    };
}
