import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { HISTORY, type HistoryRecord, type Selection } from '../../api/history';
import { useHistory } from '../../api/useHistory';
import { FormError } from '../../part/FormError';
import { Empty, Loading, Problem } from '../../part/Problem';
import { useSubmit } from '../../part/useSubmit';
import { useDatacenter } from '../../route/router';
import { settings } from '../../settings';
import { groupBy } from '../../text/groups';
import { counted } from '../../text/numbers';
import { authorOf, keyOf } from './describe';
import { type Entry, foldChecks } from './foldChecks';
import './HistoryList.css';
import { RecordRow, type RollbackTarget } from './RecordRow';
import { RollbackDialog } from './RollbackDialog';

interface HistoryListProps {
    readonly selection: Selection;
    /** The time range, in milliseconds since the epoch. Without `until`, new records appear as they are written. */
    readonly since?: number | undefined;
    readonly until?: number | undefined;
    /** Lowercase text that the author must contain. */
    readonly author?: string;
    /** A folder that can be rolled back as a whole. */
    readonly folder?: string;
}

const DAY = new Intl.DateTimeFormat(undefined, { dateStyle: 'full' });

/** The statuses of an agent without the route, of a time that the journal does not cover, and of older servers. */
const UNAVAILABLE = [404, 410, 501];

/** The history of the selected objects by day, newest first. */
export function HistoryList({ selection, since = 0, until, author = '', folder }: HistoryListProps): JSX.Element {
    const dc = useDatacenter();
    // Servers reject a `since` that is older than their journal, so it is applied here.
    const path = withQuery(HISTORY, { ...selection, until: until && new Date(until).toISOString(), dc });
    const { value, error, loadOlder } = useHistory(path, until === undefined);
    const [rollback, setRollback] = useState<RollbackTarget | undefined>(undefined);
    const paging = useSubmit();
    const inRange = useMemo(() => value?.records.filter(({ Time }) => Date.parse(Time) >= since), [value, since]);
    // The same element for the same record lets Preact skip the rows that an update leaves unchanged.
    // biome-ignore lint/correctness/useExhaustiveDependencies: the elements depend on the folder
    const rows = useMemo(() => new WeakMap<HistoryRecord, JSX.Element>(), [folder]);
    const rowOf = ({ record, folded }: Entry) => {
        const cached = rows.get(record);
        const row =
            cached && cached.props.folded.length === folded.length ? (
                cached
            ) : (
                <RecordRow
                    key={keyOf(record)}
                    record={record}
                    folded={folded}
                    folder={folder}
                    onRollBack={setRollback}
                />
            );
        rows.set(record, row);
        return row;
    };
    const matching = inRange?.filter(
        (record) =>
            author === '' ||
            `${authorOf(record)} ${record.Author.AccessorID} ${record.Author.Address}`.toLowerCase().includes(author),
    );
    const days = groupBy(matching ?? [], ({ Time }) => DAY.format(new Date(Time)));
    const hasOlder = value?.next !== undefined && inRange?.length === value.records.length;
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
            {matching?.length === 0 && (
                <Empty
                    title={
                        hasOlder ? `No matches in the latest ${counted(value.records.length, 'record')}` : 'No records'
                    }
                >
                    History has a limited age and size, and omits excluded keys
                    {settings.aclsEnabled && ' and objects that your token cannot read'}.
                </Empty>
            )}
            {[...days].map(([day, records]) => (
                <section key={day}>
                    <h2 class="history-day soft">{day}</h2>
                    <ol class="card" aria-label={`History of ${day}`}>
                        {foldChecks(records).map(rowOf)}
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
