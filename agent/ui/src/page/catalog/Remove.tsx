import type { JSX } from 'preact';
import { ApiError } from '../../api/client';
import { refresh, stop } from '../../api/live';
import type { NodeDetail } from '../../api/records';
import { type Removal, remove } from '../../api/removal';
import { Action } from '../../part/Action';
import { confirm } from '../../part/dialogs';
import { Icon } from '../../part/Icon';
import { attempt, notify } from '../../part/notices';
import { pathOf } from '../../route/address';
import { useDatacenter, useNavigate } from '../../route/router';
import { type Needs, toWrite } from '../../session/permissions';
import { isAgentless } from '../../text/agentless';
import { visible } from '../../text/visible';
import type { InstanceRow } from './instanceRows';

interface RemoveProps {
    readonly target: Removal;
    readonly needs: Needs;
    /** The name shown in the confirmation. */
    readonly name: string;
    /** Describes the consequences. */
    readonly text: string;
    readonly action: string;
    /** The path prefix of this page's queries, which are paused before the object is removed. */
    readonly reading: string;
    /** The page to open after the removal. */
    readonly then: string;
}

/** Removes an object from the catalog after confirmation. */
function Remove({ target, needs, name, text, action, reading, then }: RemoveProps): JSX.Element {
    const go = useNavigate();
    const work = async () => {
        if (!(await confirm({ title: `Remove ${name}?`, text, action, danger: true }))) {
            return;
        }
        stop(reading);
        const note = await removeOrConfirmForce(target).catch((error) => {
            refresh(reading);
            throw error;
        });
        if (note === undefined) {
            refresh(reading);
            return;
        }
        notify(`Removed ${name}. ${note}`.trim());
        go(then, true);
    };
    return (
        <Action needs={needs} class="button danger" onClick={() => attempt(work)}>
            <Icon name="trash" size={15} />
            Remove
        </Action>
    );
}

/** The suffix of an error which says that the request can be forced. */
const FORCE = / *\("Force": true[^)]*\)$/;

/** Removes the target, confirming again if its agent would re-register it. Returns undefined if nothing was removed. */
async function removeOrConfirmForce(target: Removal): Promise<string | undefined> {
    try {
        return await remove(target);
    } catch (error) {
        if (!(error instanceof ApiError && FORCE.test(error.message))) {
            throw error;
        }
        const text = error.message.replace(FORCE, '');
        const isConfirmed = await confirm({
            title: 'The agent will register it again',
            text,
            action: 'Remove anyway',
            danger: true,
        });
        return isConfirmed ? remove({ ...target, isForced: true }) : undefined;
    }
}

export function RemoveInstance({ row }: { row: InstanceRow }): JSX.Element {
    const datacenter = useDatacenter();
    return (
        <Remove
            target={{ datacenter, node: row.node, id: row.id }}
            needs={toWrite('service', row.service)}
            name={visible(row.id)}
            text={`Clients will no longer discover ${row.address} as ${visible(row.service)}. The process itself keeps running${isAgentless(row.node) ? '' : ` on ${visible(row.node)}`}.`}
            action="Remove instance"
            reading={`/v1/health/service/${encodeURIComponent(row.service)}`}
            then={pathOf('services', row.service, 'instances')}
        />
    );
}

/** Hidden for a node with a live agent, which would register it again immediately. */
export function RemoveNode({ node }: { node: NodeDetail }): JSX.Element | null {
    const datacenter = useDatacenter();
    if (node.Checks?.some((check) => check.CheckID === 'serfHealth' && check.Status === 'passing')) {
        return null;
    }
    const instances = node.Services?.length ?? 0;
    const on = instances === 1 ? 'its instance' : `its ${instances} instances`;
    return (
        <Remove
            target={{ datacenter, node: node.Node }}
            needs={toWrite('node', node.Node)}
            name={visible(node.Node)}
            text={`This removes the node${instances === 0 ? '' : `, ${on}`}, its checks and its sessions from the catalog. Locks held by those sessions are released.`}
            action="Remove node"
            reading={`/v1/internal/ui/node/${encodeURIComponent(node.Node)}`}
            then="nodes"
        />
    );
}
