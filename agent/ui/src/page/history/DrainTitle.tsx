import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { HISTORY, type HistoryRecord } from '../../api/history';
import type { Check } from '../../api/records';
import { useFetched } from '../../api/useFetched';
import { Visible } from '../../part/Visible';
import { useDatacenter } from '../../route/router';
import { useSession } from '../../session/useSession';
import { maintenanceActionOf } from './describe';

/** Names a maintenance check after the change that created it, such as "web-1 drained by alice". */
export function DrainTitle({ check }: { check: Check }): JSX.Element {
    const { Node, ServiceID, CheckID, CreateIndex, Sidecar } = check;
    const own = useSession()?.accessor;
    const query = { kind: 'check', node: Node, until: CreateIndex, dc: useDatacenter() };
    const records = useFetched<readonly HistoryRecord[]>(withQuery(HISTORY, query), CreateIndex);
    // The latest drain in history may be another one, for example after a restore.
    const drain = records?.find(({ ID, Index }) => ID === CheckID && Index === CreateIndex);
    const subject = Sidecar ?? (ServiceID || `Node ${Node}`);
    return <Visible text={`${subject} ${drain ? maintenanceActionOf(drain, own) : 'drained'}`} />;
}
