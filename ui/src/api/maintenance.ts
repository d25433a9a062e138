import { maintenanceCheckId } from '../text/health';
import { request, withQuery } from './client';

/** A node, or with an ID, an instance on it. */
export interface MaintenanceTarget {
    readonly datacenter: string;
    readonly node: string;
    readonly id?: string;
}

/** Switches maintenance mode on the agent that served the UI, which must be the target's own. */
export async function setAgentMaintenance({ id }: MaintenanceTarget, enable: boolean, reason: string): Promise<void> {
    const path = id === undefined ? '/v1/agent/maintenance' : `/v1/agent/service/maintenance/${encodeURIComponent(id)}`;
    await request(withQuery(path, { enable: String(enable), reason: reason || undefined }), { method: 'PUT' });
}

/** Switches maintenance mode for a node without an agent, by writing the check that an agent would write. */
export async function setCatalogMaintenance(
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
