import { settings } from '../settings';
import { isUnsupported, read, request, withQuery } from './client';

/** The object to remove: an instance, or a whole node if there is no ID. */
export interface Removal {
    readonly datacenter: string;
    readonly node: string;
    readonly id?: string;
    /** Removes an instance even though its agent will register it again. */
    readonly isForced?: boolean;
}

/**
 * Permanently removes an object from the catalog. Returns a note for the user, which may be empty. An error with status
 * 409 explains why the object would be registered again.
 */
export async function remove({ datacenter, node, id, isForced = false }: Removal): Promise<string> {
    const target = id === undefined ? { Node: node } : { Node: node, ServiceID: id };
    const path = withQuery('/v1/praetor/remove', { dc: datacenter });
    try {
        const body = isForced ? { ...target, Force: true } : target;
        return (await read<{ readonly Note: string }>(path, { method: 'PUT', body })).value.Note;
    } catch (error) {
        if (!isUnsupported(error)) {
            throw error;
        }
    }
    // Consul servers cannot notify the agent that owns a registration, but this agent can deregister its own services.
    if (id !== undefined && node === settings.node && datacenter === settings.datacenter) {
        await request(`/v1/agent/service/deregister/${encodeURIComponent(id)}`, { method: 'PUT' });
        return '';
    }
    await request('/v1/catalog/deregister', { method: 'PUT', body: { ...target, Datacenter: datacenter } });
    return 'If an agent owns this registration, it will register it again. In that case, deregister it on that agent.';
}
