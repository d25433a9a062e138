import { useMemo } from 'preact/hooks';
import { type ApiError, withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import { useOptional } from '../../api/optional';
import type { Check, Node, ServiceSummary } from '../../api/records';
import { useFetched } from '../../api/useFetched';
import { usePolled } from '../../api/usePolled';
import { useDatacenter } from '../../route/router';
import { settings } from '../../settings';
import { memberVersion } from '../../text/version';
import { type NodeRow, nodeRows } from './nodeRows';
import { failingChecksPath, servicesPath } from './useServices';

interface Server {
    readonly Node: string;
    readonly Address: string;
    readonly ServicePort: number;
}

interface Member {
    readonly Name: string;
    readonly Tags: Readonly<Record<string, string>> | null;
}

interface Nodes {
    readonly rows: readonly NodeRow[] | undefined;
    /** Whether ACLs hid some results. */
    readonly isFiltered: boolean;
    readonly error: ApiError | undefined;
}

/**
 * Watches all nodes and their health. The combined endpoint returns 35 MB per change for 2,000 nodes with 20,000
 * instances. These queries total less than 1 MB, and only the service counts lag by a few seconds.
 */
export function useNodes(): Nodes {
    const dc = useDatacenter();
    const nodes = useLive<readonly Node[]>(withQuery('/v1/catalog/nodes', { dc }));
    const checks = useLive<readonly Check[]>(failingChecksPath(dc));
    const isReady = nodes.value !== undefined && checks.value !== undefined;
    const services = useFetched<readonly ServiceSummary[]>(isReady ? servicesPath(dc) : undefined, checks, 10);
    const leader = useLeader(dc);
    const versions = useVersions(dc);
    const rows = useMemo(
        () =>
            nodes.value && checks.value
                ? nodeRows({ nodes: nodes.value, failing: checks.value, services, leader, versions })
                : undefined,
        [nodes.value, checks.value, services, leader, versions],
    );
    return { rows, isFiltered: Boolean(nodes.isFiltered || checks.isFiltered), error: nodes.error ?? checks.error };
}

/** Returns the leader's node name. */
export function useLeader(dc: string): string | undefined {
    const value = useOptional(useLive<string>(withQuery('/v1/status/leader', { dc })));
    const servers = useFetched<readonly Server[]>(withQuery('/v1/catalog/service/consul', { dc }), value);
    const port = value?.slice(value.lastIndexOf(':') + 1);
    const host = value?.slice(0, value.lastIndexOf(':')).replace(/^\[|\]$/g, '');
    return servers?.find((server) => server.Address === host && String(server.ServicePort) === port)?.Node;
}

/** Returns the release of each agent that matches a filter. Gossip covers only the datacenter that serves the UI. */
export function useVersions(dc: string, filter?: string): ReadonlyMap<string, string> {
    const path = withQuery('/v1/agent/members', { builds: true, filter });
    const members = useOptional(usePolled<readonly Member[]>(dc === settings.datacenter ? path : undefined, 30));
    return useMemo(() => new Map(members?.map((member) => [member.Name, memberVersion(member.Tags ?? {})])), [members]);
}
