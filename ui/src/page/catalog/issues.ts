import type { Check, Health, ServiceSummary } from '../../api/records';
import { mostUrgentCheck, worstFirst } from '../../text/checks';
import { groupBy } from '../../text/groups';
import { byUrgency, healthOf, worst } from '../../text/health';

/** A service or node that needs attention. */
export interface HealthIssue {
    readonly kind: 'service' | 'node';
    readonly name: string;
    readonly health: Health;
    /** Whether clients can no longer discover any instance of the service. */
    readonly isLost: boolean;
    /** The impact: the number of instances that are not passing, or the number of services on the node. */
    readonly affected: number;
    /** The service's total instance count, if known. */
    readonly total: number | undefined;
    /** The most informative check. A node check if that is why the service is failing. */
    readonly cause: Check | undefined;
}

interface Sources {
    /** All checks that are not passing. */
    readonly checks: readonly Check[];
    /** Services with instances that are not passing, summarized over only those instances. */
    readonly services: readonly ServiceSummary[];
    /** Total instance counts by service. */
    readonly totals: ReadonlyMap<string, number> | undefined;
}

/**
 * Returns everything that is not passing, worst first: services with no instances left, nodes, other services,
 * warnings, then maintenance. Pure.
 */
export function issuesOf({ checks, services, totals }: Sources): readonly HealthIssue[] {
    const ofNodes = groupBy(
        checks.filter((check) => check.ServiceID === ''),
        (check) => check.Node,
    );
    const ofServices = groupBy(
        checks.filter((check) => check.ServiceID !== ''),
        (check) => check.ServiceName,
    );
    const issues: HealthIssue[] = [...ofNodes].map(([name, found]) => ({
        kind: 'node',
        name,
        health: mostUrgent(found),
        isLost: false,
        affected: services.filter((service) => service.Nodes?.includes(name)).length,
        total: undefined,
        cause: worstFirst(found)[0],
    }));
    for (const service of services) {
        const own = ofServices.get(service.Name) ?? [];
        const total = totals?.get(service.Name);
        const isLost = total !== undefined && service.InstanceCount >= total && service.ChecksWarning === 0;
        // The node's row is enough while the service still has instances elsewhere.
        if (service.InstanceCount > 0 && (own.length > 0 || isLost)) {
            const below = (service.Nodes ?? []).flatMap((node) => ofNodes.get(node) ?? []);
            const health = mostUrgent([...own, ...below]);
            issues.push({
                kind: 'service',
                name: service.Name,
                health,
                isLost: isLost && health === 'critical',
                affected: service.InstanceCount,
                total,
                cause: mostUrgentCheck(own, below),
            });
        }
    }
    return issues.sort(
        (a, b) =>
            Number(b.isLost) - Number(a.isLost) ||
            byUrgency(a.health, b.health) ||
            Number(b.kind === 'node') - Number(a.kind === 'node') ||
            b.affected - a.affected ||
            (a.name < b.name ? -1 : 1),
    );
}

function mostUrgent(checks: readonly Check[]): Health {
    return checks.map(healthOf).sort(byUrgency)[0] ?? worst([]);
}
