import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { HISTORY, type HistoryRecord, isOfSync, readWrite } from '../../api/history';
import { useFetched } from '../../api/useFetched';
import { Action } from '../../part/Action';
import { FormError } from '../../part/FormError';
import { useSubmit } from '../../part/useSubmit';
import { Visible } from '../../part/Visible';
import { Link, useDatacenter } from '../../route/router';
import { toRollBack } from '../../session/permissions';
import { keyOf } from './describe';
import { Message, RecordLine } from './RecordLine';
import { RecordRow, type RecordRowProps } from './RecordRow';
import { RepeatCount } from './RepeatCount';
import { selectionsOf, writeText } from './writes';

interface WriteRowProps extends Omit<RecordRowProps, 'folder'> {
    /** Whether the write may have records that are not loaded. */
    readonly isPartial: boolean;
}

/** A write of several keys as one change. Expands to list its keys. */
export function WriteRow({ record, folded = [], isPartial, onRollBack }: WriteRowProps): JSX.Element {
    const dc = useDatacenter();
    const [isOpen, setOpen] = useState(false);
    const { run, isBusy, error } = useSubmit();
    const records = [record, ...folded];
    const everyRecord = withQuery('timeline', { kind: 'keys', since: record.Time, until: record.Time, repeats: 'all' });
    // A filter, a folder or a collapsed series can hide some of the keys from the list.
    const rollBack = async () => {
        const [selection, ...others] = selectionsOf((await readWrite(record.Index, dc)) ?? []);
        if (selection === undefined) {
            throw new Error(
                'This change has too many keys or folders to roll back at once. Use a folder’s History tab.',
            );
        }
        onRollBack({ selection, others, record });
    };
    return (
        <li class="history-record">
            <RecordLine
                record={record}
                label="Keys"
                toggle={{ name: 'Keys', isOpen, onToggle: () => setOpen(!isOpen) }}
            >
                <WriteSubject records={records} isPartial={isPartial} />
                <RepeatCount record={record} />
                <Message record={record} />
            </RecordLine>
            {isOpen && (
                <div class="history-detail">
                    <div class="row diff-note">
                        <span class="soft">Index {record.Index}</span>
                        {isPartial && <Link to={everyRecord}>Show every record</Link>}
                        <Action
                            needs={toRollBack(record)}
                            class="button small push"
                            onClick={() => isBusy || void run(rollBack)}
                        >
                            {isOfSync(record) ? 'Roll back folder' : 'Roll back this change'}
                        </Action>
                    </div>
                    <FormError error={error} />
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
                </div>
            )}
        </li>
    );
}

/** Describes a write. If the list has only some of its records, this loads the others, or has the servers count them. */
export function WriteSubject({
    records,
    isPartial,
}: {
    records: readonly HistoryRecord[];
    isPartial: boolean;
}): JSX.Element {
    const dc = useDatacenter();
    const index = records[0]?.Index ?? 0;
    const path = withQuery(HISTORY, { kind: 'key', since: index - 1, until: index, count: true, dc });
    const total = useFetched<{ readonly Count: number }>(isPartial ? path : undefined, index)?.Count;
    const [whole, setWhole] = useState<string>();
    const isWanted = isPartial && !records.some(isOfSync);
    useEffect(() => {
        const end = new AbortController();
        if (isWanted) {
            // The shorter text is true as well, so a failure needs no message.
            readWrite(index, dc, end.signal).then(
                (all) => setWhole(all && writeText(all, false)),
                () => undefined,
            );
        }
        return () => end.abort();
    }, [isWanted, index, dc]);
    return (
        <strong>
            <Visible text={(isWanted && whole) || writeText(records, isPartial, total)} />
        </strong>
    );
}
