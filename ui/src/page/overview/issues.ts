import type { Check, Health } from '../../api/records';
import { mostUrgentCheck } from '../../text/checks';
import { groupBy } from '../../text/groups';
import { byUrgency, healthOf } from '../../text/health';
import { errorOf } from '../../text/output';
import { SERVICE_ORDERS, type ServiceRow } from '../catalog/serviceRows';
import { indexChecks } from '../catalog/serviceState';

/** One cause and everything that it affects. */
export interface Issue {
    readonly key: string;
    /** The nodes at fault. Empty if the cause lies in the services themselves. */
    readonly nodes: readonly string[];
    readonly health: Health;
    /** The most informative check. */
    readonly check: Check;
    /** The affected services, worst first. */
    readonly services: readonly ServiceRow[];
}

/** With this many services failing on one node and nowhere else, the node is the likely cause. */
const SERVICES_TO_SUSPECT_NODE = 3;

/** Groups the checks that are not passing by cause, worst first. Pure. */
export function issuesOf(checks: readonly Check[], rows: readonly ServiceRow[]): readonly Issue[] {
    const { ofNode, ofService } = indexChecks(checks);
    const nodeCauses = new Map([...ofNode].map(([node, found]) => [node, causeAmong(found)]));
    const isExplainedByNode = (check: Check) => (nodeCauses.get(check.Node)?.Status ?? 'warning') !== 'warning';
    const failures = [...ofService.values()].flatMap((found) => {
        const instances = groupBy(
            found.filter((check) => !isExplainedByNode(check)),
            (check) => `${check.Node}\n${check.ServiceID}`,
        );
        const causes = [...instances.values()].flatMap((each) => causeAmong(each) ?? []);
        const check = mostUrgentCheck(causes, []);
        return check ? [{ check, isOnOneNode: causes.every((each) => each.Node === check.Node) }] : [];
    });
    const failing = rows.filter((row) => row.state !== 'passing').sort(SERVICE_ORDERS.Status);
    const isDown = (issue: Issue) => Number(issue.health === 'critical' && issue.services[0]?.state === 'down');
    return [
        ...nodeIssues(
            [...nodeCauses.values()].flatMap((check) => check ?? []),
            failing,
        ),
        ...serviceIssues(failures, failing),
    ].sort(
        (a, b) =>
            isDown(b) - isDown(a) ||
            byUrgency(a.health, b.health) ||
            b.services.length - a.services.length ||
            (a.key < b.key ? -1 : 1),
    );
}

/** Maintenance explains the other failures of its node or instance. */
function causeAmong(checks: readonly Check[]): Check | undefined {
    return checks.find((check) => healthOf(check) === 'maintenance') ?? mostUrgentCheck(checks, []);
}

/** Nodes on which the same check fails form one issue, such as a rack that lost power. */
function nodeIssues(causes: readonly Check[], failing: readonly ServiceRow[]): Issue[] {
    const groups = groupBy(causes, (check) => `node ${check.Status} ${check.CheckID} ${check.Notes}`);
    return [...groups].flatMap(([key, found]) => {
        const nodes = new Set(found.map((check) => check.Node));
        const services = failing.filter((row) => row.failingNodes.some((node) => nodes.has(node)));
        return found
            .slice(0, 1)
            .map((check) => ({ key, nodes: [...nodes].sort(), health: healthOf(check), check, services }));
    });
}

interface ServiceFailure {
    readonly check: Check;
    readonly isOnOneNode: boolean;
}

/** Services form one issue if they report the same error, or if several fail on the same node. */
function serviceIssues(failures: readonly ServiceFailure[], failing: readonly ServiceRow[]): Issue[] {
    const errorKey = ({ check }: ServiceFailure) =>
        check.Output === '' ? `service ${check.ServiceName}` : `error ${check.Status} ${errorOf(check.Output)}`;
    const nodeKey = ({ check, isOnOneNode }: ServiceFailure) =>
        isOnOneNode && healthOf(check) === 'critical' ? `on ${check.Node}` : '';
    const byError = groupBy(failures, errorKey);
    const unique = new Set([...byError.values()].filter((group) => group.length === 1).flat());
    const byNode = groupBy(unique, nodeKey);
    const groups = groupBy(failures, (failure) => {
        if (!unique.has(failure)) {
            return errorKey(failure);
        }
        const key = nodeKey(failure);
        return key !== '' && (byNode.get(key)?.length ?? 0) >= SERVICES_TO_SUSPECT_NODE
            ? key
            : `service ${failure.check.ServiceName}`;
    });
    const ranks = new Map(failing.map((row, rank) => [row.name, rank]));
    return [...groups].flatMap(([key, found]) => {
        const services = found
            .flatMap(({ check }) => ranks.get(check.ServiceName) ?? [])
            .sort((a, b) => a - b)
            .flatMap((rank) => failing[rank] ?? []);
        return found.slice(0, 1).map(({ check }) => ({
            key,
            nodes: key.startsWith('on ') ? [check.Node] : [],
            health: healthOf(check),
            check,
            services,
        }));
    });
}
