import { settings } from '../settings';
import { maintenanceCheckId } from '../text/health';
import { isUnsupported, read, request, withQuery } from './client';

/** A node, or with an ID, an instance on it. */
export interface MaintenanceTarget {
    readonly datacenter: string;
    readonly node: string;
    readonly id?: string;
    readonly hasAgent: boolean;
}

/** Switches maintenance mode, and waits until discovery shows the change. Returns a warning, which may be empty. */
export async function setMaintenance(target: MaintenanceTarget, enable: boolean, reason: string): Promise<string> {
    const { datacenter, node, id, hasAgent } = target;
    const path = withQuery('/v1/praetor/maintenance', { dc: datacenter });
    const body = { Node: node, ServiceID: id, Enable: enable, Reason: reason || undefined };
    try {
        return (await read<{ readonly Note: string }>(path, { method: 'PUT', body })).value.Note;
    } catch (error) {
        // Consul servers cannot reach another agent, but the other targets do not need that.
        const isLocal = node === settings.node && datacenter === settings.datacenter;
        if (!isUnsupported(error) || (hasAgent && !isLocal)) {
            throw error;
        }
        await (isLocal ? setAgentMaintenance : setCatalogMaintenance)(target, enable, reason);
        return '';
    }
}

/** Switches maintenance mode on the agent that served the UI, which must be the target's own. */
async function setAgentMaintenance({ id }: MaintenanceTarget, enable: boolean, reason: string): Promise<void> {
    const path = id === undefined ? '/v1/agent/maintenance' : `/v1/agent/service/maintenance/${encodeURIComponent(id)}`;
    await request(withQuery(path, { enable: String(enable), reason: reason || undefined }), { method: 'PUT' });
}

/** Switches maintenance mode for a node without an agent, by writing the check that an agent would write. */
async function setCatalogMaintenance(
    { datacenter, node, id }: MaintenanceTarget,
    enable: boolean,
    reason: string,
): Promise<void> {
    const place = { Datacenter: datacenter, Node: node };
    const CheckID = maintenanceCheckId(id);
    if (!enable) {
        await request('/v1/catalog/deregister', { method: 'PUT', body: { ...place, CheckID } });
        return;
    }
    const Name = `${id === undefined ? 'Node' : 'Service'} Maintenance Mode`;
    const Check = { CheckID, Name, Status: 'critical', Notes: reason, ServiceID: id };
    await request('/v1/catalog/register', { method: 'PUT', body: { ...place, SkipNodeUpdate: true, Check } });
}
