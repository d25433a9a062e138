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
    const [rollback, setRollback] = useState<RollbackTarget | undefined>(undefined);
    // An instance that started or reconnected later knows less about the cause.
    const [rejection] = rows
        .filter(({ outcome }) => outcome === 'rejected')
        .map(({ report }) => report)
        .sort((a, b) => firstRejected(a) - firstRejected(b));
    const cause = useCause(rejection);
    // Next to a rejection or a candidate, Undo must not mean an unrelated change.
    const isContested = rows.some(({ report, outcome }) => report.Status === 'rejected' || outcome === 'canary');
    const target = isContested ? cause : otherwise;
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

const firstRejected = ({ RejectedSince, Index }: Report) => RejectedSince ?? Index;

function useCause(rejection: Report | undefined): Cause | undefined {
    const query = { kind: 'key', prefix: rejection?.Prefix || undefined, limit: SEARCHED_RECORDS, dc: useDatacenter() };
    const useRecords = (until: number | undefined) =>
        useFetched<readonly HistoryRecord[]>(until ? withQuery(HISTORY, { ...query, until }) : undefined, undefined);
    const first = rejection ? firstRejected(rejection) : 0;
    const isRepeated = rejection?.Index !== first;
    const earlier = useRecords(first);
    const recent = useRecords(isRepeated ? rejection?.Index : undefined);
    const later = isRepeated ? recent?.filter(({ Index }) => Index > first) : [];
    return rejection && earlier && later && causeOf(rejection, earlier, later);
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
            {messageOf(Author.Message)}
        </p>
    );
}

export const messageOf = (message: string | undefined) =>
    message && (
        <span class="soft">
            {' '}
            · <Visible text={message} />
        </span>
    );

export function instanceOf({ ServiceName, Node, ServiceID, Health }: Report): JSX.Element {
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
