import type { JSX } from 'preact';
import { request, withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import type { Session } from '../../api/records';
import { Action } from '../../part/Action';
import { Copy } from '../../part/Copy';
import { confirm } from '../../part/dialogs';
import { type Column, List } from '../../part/List';
import { attempt } from '../../part/notices';
import { Empty, Loading, Problem } from '../../part/Problem';
import { Visible } from '../../part/Visible';
import { useDatacenter } from '../../route/router';
import { toRead, toWrite } from '../../session/permissions';
import { lengthOf, millisecondsOf } from '../../text/time';

/** Lists a node's sessions. */
export function Sessions({ node }: { node: string }): JSX.Element {
    const dc = useDatacenter();
    const { value, error } = useLive<readonly Session[]>(
        withQuery(`/v1/session/node/${encodeURIComponent(node)}`, { dc }),
    );
    if (error) {
        return <Problem error={error} />;
    }
    if (value === undefined) {
        return <Loading />;
    }
    if (value.length === 0) {
        return (
            <Empty title="No sessions on this node" reads={[toRead('session', node)]}>
                Applications use sessions to hold locks on keys, for example for leader election.
            </Empty>
        );
    }
    return <List label="Sessions" rows={value} columns={columnsOf(dc)} keyOf={keyOf} height={60} heightOnPhone={68} />;
}

const keyOf = (session: Session) => session.ID;

/** Nanoseconds per millisecond. The API returns durations in nanoseconds. */
const NANOSECONDS = 1_000_000;

function columnsOf(dc: string): readonly Column<Session>[] {
    return [
        {
            name: 'Session',
            width: 'minmax(0, 3fr)',
            cell: (session) => (
                <>
                    <strong>
                        <Visible text={session.Name || '(unnamed)'} />
                    </strong>
                    <span class="line soft address">
                        <span class="mono cut">{session.ID}</span>
                        <Copy text={session.ID} what="ID" />
                    </span>
                </>
            ),
        },
        {
            name: 'Expires',
            width: 'minmax(0, 2fr)',
            cell: (session) => (
                <>
                    {session.TTL ? `${lengthOf(millisecondsOf(session.TTL))} after last renewal` : 'no TTL'}
                    <span class="line soft">{endsWith(session)}</span>
                </>
            ),
        },
        {
            name: 'On expiry',
            width: 'minmax(0, 2fr)',
            cell: (session) => (
                <>
                    {session.Behavior === 'delete' ? 'keys are deleted' : 'keys are released'}
                    <span class="line soft">
                        {session.LockDelay > 0 && `lock delay ${lengthOf(session.LockDelay / NANOSECONDS)}`}
                    </span>
                </>
            ),
        },
        {
            name: 'Action',
            width: '88px',
            onPhone: true,
            cell: (session) => (
                <Action needs={toWrite('session', session.Node)} onClick={() => end(session, dc)}>
                    Destroy
                    <span class="visually-hidden"> session {session.Name || session.ID}</span>
                </Action>
            ),
        },
    ];
}

/** Names the checks whose failure also invalidates the session. */
function endsWith({ NodeChecks, ServiceChecks }: Session): string {
    const checks = [...(NodeChecks ?? []), ...(ServiceChecks ?? []).map((check) => check.ID)];
    return checks.length === 0 ? '' : `or when ${checks.join(' or ')} fails`;
}

async function end(session: Session, dc: string): Promise<void> {
    const isConfirmed = await confirm({
        title: 'Destroy this session?',
        text: `${session.Name || session.ID} will lose its locks. The locked keys will be ${session.Behavior === 'delete' ? 'deleted' : 'released, and other applications can acquire them'}.`,
        action: 'Destroy session',
        danger: true,
    });
    if (isConfirmed) {
        const path = withQuery(`/v1/session/destroy/${session.ID}`, { dc });
        await attempt(() => request(path, { method: 'PUT' }), 'Session destroyed.');
    }
}
