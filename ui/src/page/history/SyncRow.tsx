import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { HISTORY, type HistoryRecord } from '../../api/history';
import { useFetched } from '../../api/useFetched';
import { Action } from '../../part/Action';
import { Visible } from '../../part/Visible';
import { Link, useDatacenter } from '../../route/router';
import { toRollBack } from '../../session/permissions';
import { keyOf } from './describe';
import { Message, RecordLine } from './RecordLine';
import { RecordRow, type RecordRowProps } from './RecordRow';
import { commonFolder, syncText } from './syncs';

interface SyncRowProps extends RecordRowProps {
    /** Whether the sync may have records that are not loaded. */
    readonly isPartial: boolean;
}

/** A `kv sync` as one change. Expands to list its keys. */
export function SyncRow({ record, folded = [], folder, isPartial, onRollBack }: SyncRowProps): JSX.Element {
    const [isOpen, setOpen] = useState(false);
    const records = [record, ...folded];
    const prefix = isPartial ? folder : commonFolder(records);
    const everyRecord = withQuery('timeline', { kind: 'keys', since: record.Time, until: record.Time, repeats: 'all' });
    return (
        <li class="history-record">
            <RecordLine
                record={record}
                label="Keys"
                toggle={{ name: 'Keys', isOpen, onToggle: () => setOpen(!isOpen) }}
            >
                <SyncSubject records={records} isPartial={isPartial} />
                <Message record={record} />
            </RecordLine>
            {isOpen && (
                <div class="history-detail">
                    <ol class="history-keys">
                        {records.map((each) => (
                            <RecordRow
                                key={keyOf(each)}
                                record={each}
                                folder={undefined}
                                isNested
                                onRollBack={onRollBack}
                            />
                        ))}
                    </ol>
                    <div class="row diff-note">
                        <span class="soft">Index {record.Index}</span>
                        {isPartial && <Link to={everyRecord}>Show every record</Link>}
                        {prefix && (
                            <Action
                                needs={toRollBack(record)}
                                class="button small push"
                                onClick={() => onRollBack({ selection: { kind: 'key', prefix }, record })}
                            >
                                Roll back folder
                            </Action>
                        )}
                    </div>
                </div>
            )}
        </li>
    );
}

/** Describes a sync. If the list has only some of its records, the servers count them. */
export function SyncSubject({
    records,
    isPartial,
}: {
    records: readonly HistoryRecord[];
    isPartial: boolean;
}): JSX.Element {
    const index = records[0]?.Index ?? 0;
    const path = withQuery(HISTORY, { kind: 'key', since: index - 1, until: index, count: true, dc: useDatacenter() });
    const total = useFetched<{ readonly Count: number }>(isPartial ? path : undefined, index)?.Count;
    return (
        <strong>
            <Visible text={syncText(records, isPartial, total)} />
        </strong>
    );
}
