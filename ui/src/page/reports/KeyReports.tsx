import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { HISTORY, type HistoryRecord } from '../../api/history';
import type { KeyPair } from '../../api/records';
import { type Report, useReports } from '../../api/reports';
import { useFetched } from '../../api/useFetched';
import { Action } from '../../part/Action';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { toRollBack } from '../../session/permissions';
import type { RollbackTarget } from '../history/RecordRow';
import { RollbackDialog } from '../history/RollbackDialog';
import { rowsOfKey } from './outcomes';
import { ReportList } from './ReportList';

/** Shows what the instances that follow a key did with its current version, and offers to undo that version. */
export function KeyReports({ pair: { Key: name, ModifyIndex } }: { pair: KeyPair }): JSX.Element {
    const dc = useDatacenter();
    const rows = rowsOfKey(useReports({ key: name }, dc), ModifyIndex);
    const [rollback, setRollback] = useState<RollbackTarget | undefined>(undefined);
    const selection = { kind: 'key', name };
    const history = rows.length === 0 ? undefined : withQuery(HISTORY, { ...selection, limit: 1, dc });
    // There is no record if history is disabled or excludes the key, or if the change is too old.
    const record = useFetched<readonly HistoryRecord[]>(history, ModifyIndex)?.find(
        ({ Index }) => Index === ModifyIndex,
    );
    const undo = record && (
        <Action
            needs={toRollBack(record)}
            class="button small push"
            title="Undo the last change of this key"
            onClick={() => setRollback({ selection, record })}
        >
            Undo
        </Action>
    );
    return (
        <>
            {rows.length > 0 && <ReportList title="Instances" rows={rows} subject={instanceOf} action={undo} />}
            {rollback && <RollbackDialog target={rollback} onClose={() => setRollback(undefined)} />}
        </>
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
