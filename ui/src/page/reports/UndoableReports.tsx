import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { HISTORY, type HistoryRecord } from '../../api/history';
import type { Report } from '../../api/reports';
import { useFetched } from '../../api/useFetched';
import { Action } from '../../part/Action';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { toRollBack } from '../../session/permissions';
import { counted } from '../../text/numbers';
import { clockTime } from '../../text/time';
import type { RollbackTarget } from '../history/RecordRow';
import { RollbackDialog } from '../history/RollbackDialog';
import { type Cause, causeOf, SEARCHED_RECORDS } from './cause';
import type { ReportRow } from './outcomes';
import { ReportList } from './ReportList';

interface UndoableReportsProps {
    readonly title: string;
    readonly rows: readonly ReportRow[];
    /** What to undo while no instance rejects anything. */
    readonly otherwise?: RollbackTarget | undefined;
}

/** Lists the reports of instances, and offers to undo the change that they reject. */
export function UndoableReports({ title, rows, otherwise }: UndoableReportsProps): JSX.Element {
    const dc = useDatacenter();
    const [rollback, setRollback] = useState<RollbackTarget | undefined>(undefined);
    const rejection = rows.find(({ outcome }) => outcome === 'rejected')?.report;
    const path =
        rejection &&
        withQuery(HISTORY, {
            kind: 'key',
            prefix: rejection.Prefix || undefined,
            until: rejection.Index,
            limit: SEARCHED_RECORDS,
            dc,
        });
    const records = useFetched<readonly HistoryRecord[]>(path, undefined);
    const cause = rejection && records && causeOf(rejection, records);
    const hasRejected = rows.some(({ report }) => report.Status === 'rejected');
    const target = hasRejected ? cause : otherwise;
    const undo = target && target.selection.prefix !== '' && (
        <Action
            needs={toRollBack(target.record)}
            class="button small push"
            title={cause ? 'Undo the rejected change' : 'Undo the last change of this key'}
            onClick={() => setRollback(target)}
        >
            Undo
        </Action>
    );
    return (
        <>
            {rows.length > 0 && (
                <ReportList
                    title={title}
                    rows={rows}
                    subject={instanceOf}
                    action={undo}
                    note={cause && noteOf(cause)}
                />
            )}
            {rollback && <RollbackDialog target={rollback} onClose={() => setRollback(undefined)} />}
        </>
    );
}

function noteOf({ record: { Time, Author }, keys, isPartial, selection: { name, prefix } }: Cause): JSX.Element {
    const subject = name ?? `${isPartial ? 'at least ' : ''}${counted(keys, 'key')}${prefix && ` in ${prefix}`}`;
    return (
        <p class="text">
            After the change of{' '}
            <Link to={withQuery('timeline', { kind: 'keys', since: Time, until: Time })}>
                <Visible text={subject} />
            </Link>{' '}
            at {clockTime(Time)}
            {Author.Message && (
                <span class="soft">
                    {' '}
                    · <Visible text={Author.Message} />
                </span>
            )}
        </p>
    );
}

function instanceOf({ ServiceName, Node, ServiceID, Health }: Report): JSX.Element {
    return (
        <>
            <Link to={pathOf('services', ServiceName, 'instances', Node, ServiceID)}>
                <Visible text={ServiceID} />
            </Link>{' '}
            <span class="soft">
                on <Visible text={Node} />
                {Health === 'critical' && ' · health is critical'}
            </span>
        </>
    );
}
