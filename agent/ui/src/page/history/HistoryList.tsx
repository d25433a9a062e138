import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { HISTORY, type HistoryRecord, type Selection } from '../../api/history';
import { collapseRepeats } from '../../api/repeats';
import { useHistory } from '../../api/useHistory';
import { FormError } from '../../part/FormError';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Choice } from '../../part/Search';
import { useSubmit } from '../../part/useSubmit';
import { useDatacenter, useParameter } from '../../route/router';
import type { Permission } from '../../session/permissions';
import { useSession } from '../../session/useSession';
import { settings } from '../../settings';
import { groupBy } from '../../text/groups';
import { rowKeyOf } from './describe';
import { digestOf } from './digest';
import { type Entry, foldChecks } from './foldChecks';
import './HistoryList.css';
import { RecordRow, type RollbackTarget } from './RecordRow';
import { RollbackDialog } from './RollbackDialog';
import { WriteRow } from './WriteRow';
import { foldWrites, LISTED_KEYS } from './writes';

interface HistoryListProps {
    readonly selection: Selection;
    /** The permissions that the selected records need. */
    readonly reads: readonly Permission[];
    /** The time range, in milliseconds since the epoch. Without `until`, new records appear as they are written. */
    readonly since?: number | undefined;
    readonly until?: number | undefined;
    /** Filter terms to apply to the selected records. */
    readonly filter?: string;
    /** Narrows the selection. Must be stable across renders. */
    readonly only?: (record: HistoryRecord) => boolean;
    /** Lists every record, whatever `RepeatsChoice` says. */
    readonly listsRepeats?: boolean;
    /** A folder that can be rolled back as a whole. */
    readonly folder?: string;
}

/** Older pages are loaded without a click until the list has this many rows. */
const WANTED_ROWS = 20;
/** A filter may discard most of each page. */
const FILTERED_PAGE_SIZE = 500;

const DAY = new Intl.DateTimeFormat(undefined, { dateStyle: 'full' });

/** The statuses of a time that the journal does not cover, and of Consul's servers. */
const UNAVAILABLE = [410, 501];

/** The history of the selected objects by day, newest first. */
export function HistoryList(props: HistoryListProps): JSX.Element {
    const { selection, reads, since = 0, until, filter = '', only, listsRepeats = false, folder } = props;
    const collapses = useParameter('repeats')[0] !== 'all' && !listsRepeats;
    const dc = useDatacenter();
    // Servers reject a `since` that is older than their journal, so it is applied here.
    const path = withQuery(HISTORY, {
        ...selection,
        until: until && new Date(until).toISOString(),
        collapse: collapses || undefined,
        limit: filter === '' && !only ? undefined : FILTERED_PAGE_SIZE,
        dc,
    });
    const own = useSession()?.accessor;
    const digest = useMemo(
        () => digestOf(filter, collapses, WANTED_ROWS, { own, only }),
        [filter, collapses, own, only],
    );
    const { value, error, loadOlder } = useHistory(path, until === undefined, undefined, digest);
    const [rollback, setRollback] = useState<RollbackTarget | undefined>(undefined);
    const paging = useSubmit();
    const inRange = useMemo(() => value?.records.filter(({ Time }) => Date.parse(Time) >= since), [value, since]);
    const shown = useMemo(() => (inRange && collapses ? collapseRepeats(inRange) : inRange), [inRange, collapses]);
    const hasOlder = value?.next !== undefined && inRange?.length === value.records.length;
    // The same element for the same record lets Preact skip the rows that an update leaves unchanged.
    // biome-ignore lint/correctness/useExhaustiveDependencies: the elements depend on the folder
    const rows = useMemo(() => new WeakMap<HistoryRecord, JSX.Element>(), [folder]);
    const rowOf = ({ record, folded }: Entry) => {
        if (record.Kind === 'key' && folded.length > 0) {
            const isPartial = folded.length + 1 >= LISTED_KEYS || (hasOlder && shown?.at(-1)?.Index === record.Index);
            const row = { record, folded, isPartial, onRollBack: setRollback };
            return <WriteRow key={record.Index} {...row} />;
        }
        const cached = rows.get(record);
        const row =
            cached && cached.props.folded.length === folded.length ? (
                cached
            ) : (
                <RecordRow
                    key={rowKeyOf(record)}
                    record={record}
                    folded={folded}
                    folder={folder}
                    onRollBack={setRollback}
                />
            );
        rows.set(record, row);
        return row;
    };
    const days = groupBy(shown ?? [], ({ Time }) => DAY.format(new Date(Time)));
    return (
        <div class="history stack">
            {error &&
                (UNAVAILABLE.includes(error.status) ? (
                    <Empty title="History is not available">
                        <span class="text">{error.message}</span>
                    </Empty>
                ) : (
                    <Problem error={error} />
                ))}
            {value === undefined && !error && <Loading />}
            {shown?.length === 0 && (
                <Empty
                    title={hasOlder ? 'No matches in the latest records' : 'No records'}
                    reads={reads}
                    isSearch={props.filter !== undefined || hasOlder}
                >
                    History has a limited age and size, and omits excluded keys
                    {settings.aclsEnabled && ' and objects that your token cannot read'}.
                </Empty>
            )}
            {[...days].map(([day, records]) => (
                <section key={day}>
                    <h2 class="history-day soft">{day}</h2>
                    <ol class="card" aria-label={`History of ${day}`}>
                        {(collapses ? foldWrites(foldChecks(records)) : foldChecks(records)).map(rowOf)}
                    </ol>
                </section>
            ))}
            <FormError error={paging.error} />
            {hasOlder && loadOlder && (
                <p>
                    <button
                        type="button"
                        class="button"
                        disabled={paging.isBusy}
                        onClick={() => void paging.run(loadOlder)}
                    >
                        Load older records
                    </button>
                </p>
            )}
            {rollback && <RollbackDialog target={rollback} onClose={() => setRollback(undefined)} />}
        </div>
    );
}

const REPEATS = [
    ['', 'Collapse repeats'],
    ['all', 'Every record'],
] as const;

/** Chooses whether repeated changes share a row in the page's list. */
export function RepeatsChoice(): JSX.Element {
    return <Choice name="Repeated changes" parameter="repeats" options={REPEATS} />;
}
