import type { Check, Health } from '../../api/records';
import { causeAmong } from '../../text/checks';
import { groupBy } from '../../text/groups';
import { byUrgency, healthOf } from '../../text/health';
import { errorOf, shapeOf } from '../../text/output';
import { SERVICE_ORDERS, type ServiceRow } from '../catalog/serviceRows';
import { asSidecarCheck } from '../catalog/serviceState';

/** One cause and everything that it affects. */
export interface Issue {
    readonly key: string;
    /** The nodes at fault. Empty if the cause lies in the services themselves. */
    readonly nodes: readonly string[];
    readonly health: Health;
    /** The most informative check. */
    readonly check: Check;
    /** The checks of its service that fail for the same reason, including itself. */
    readonly alike?: readonly Check[];
    /** Whether the errors of the other services differ from this check's in details such as the address. */
    readonly isVaried?: boolean;
    /** The affected services, worst first. */
    readonly services: readonly ServiceRow[];
}

/**
 * Returns the same text for checks of one service that fail for the same reason. `praetor status` has the same rule
 * (`FailingCheck.java`), and both are tested against `causes.cases.txt`.
 */
function essenceOf(check: Check): string {
    const words = check.Output.slice(0, 1000).match(/[\p{L}\d_.:/-]+/gu) ?? [];
    return [healthOf(check), ...words.filter((word) => !/\d|:\/\//.test(word)).slice(0, 20)].join(' ');
}

/** A change of status changes a check's index, so the lowest one is the best guess at the longest failure. */
const oldestFirst = (checks: readonly Check[]) => checks.toSorted((a, b) => a.ModifyIndex - b.ModifyIndex);

/** Groups the checks that are not passing by cause, worst first. Pure. */
export function issuesOf(checks: readonly Check[], rows: readonly ServiceRow[]): readonly Issue[] {
    const failing = rows.filter((row) => row.isListed && row.failures.length > 0).sort(SERVICE_ORDERS.Status);
    const local = failing.filter((row) => row.peer === '');
    const ofNode = groupBy(
        checks.filter((check) => check.ServiceID === ''),
        (check) => check.Node,
    );
    const down = new Set(local.filter((row) => row.state === 'down').map((row) => row.name));
    const ofService = groupBy(
        instanceChecks(checks, local).filter(
            (check) => healthOf(check) !== 'other-role' || down.has(check.ServiceName),
        ),
        (check) => check.ServiceName,
    );
    const nodeCauses = new Map([...ofNode].map(([node, found]) => [node, causeAmong(found)]));
    const isExplainedByNode = (check: Check) => (nodeCauses.get(check.Node)?.Status ?? 'warning') !== 'warning';
    const failures = [...ofService.values()].flatMap((found) => {
        const instances = groupBy(
            found.filter((check) => !isExplainedByNode(check)),
            (check) => `${check.Node}\n${check.ServiceID}`,
        );
        const causes = [...instances.values()].flatMap((each) => causeAmong(each) ?? []);
        // The other role is a cause only on its own.
        const faults = causes.filter((check) => healthOf(check) !== 'other-role');
        return [...groupBy(faults.length > 0 ? faults : causes, essenceOf).values()].map(oldestFirst);
    });

    const isDown = (issue: Issue) => Number(issue.health === 'critical' && issue.services[0]?.state === 'down');
    return [
        ...nodeIssues(
            [...nodeCauses.values()].flatMap((check) => check ?? []),
            local,
        ),
        ...serviceIssues(failures, local),
        ...failing.filter((row) => row.peer !== '').flatMap(importedIssue),
    ].sort(
        (a, b) =>
            isDown(b) - isDown(a) ||
            byUrgency(a.health, b.health) ||
            b.services.length - a.services.length ||
            (a.key < b.key ? -1 : 1),
    );
}

/** Returns the checks of instances, with those of each sidecar moved to the instance behind it. */
function instanceChecks(checks: readonly Check[], failing: readonly ServiceRow[]): readonly Check[] {
    const owners = new Map(
        failing.flatMap(({ name, failures }) =>
            failures.flatMap(({ node, id, sidecars }) =>
                sidecars.map((sidecar) => [`${node}\n${sidecar}`, { name, id }] as const),
            ),
        ),
    );
    return checks
        .filter((check) => check.ServiceID !== '')
        .map((check) => {
            const owner = owners.get(`${check.Node}\n${check.ServiceID}`);
            return owner ? asSidecarCheck(check, owner.name, owner.id) : check;
        });
}

/** A peer does not say why a service fails, so each imported service is an issue of its own. */
function importedIssue(row: ServiceRow): Issue[] {
    const check = row.findCause();
    return check ? [{ key: `peer ${row.key}`, nodes: [], health: healthOf(check), check, services: [row] }] : [];
}

/** Nodes on which the same check fails form one issue, such as a rack that lost power. */
function nodeIssues(causes: readonly Check[], failing: readonly ServiceRow[]): Issue[] {
    const groups = groupBy(causes, (check) => `node ${check.Status} ${check.CheckID} ${check.Notes}`);
    return [...groups].flatMap(([key, found]) => {
        const nodes = new Set(found.map((check) => check.Node));
        const services = failing.filter((row) => row.failures.some(({ node }) => nodes.has(node)));
        return oldestFirst(found)
            .slice(0, 1)
            .map((check) => ({ key, nodes: [...nodes].sort(), health: healthOf(check), check, services }));
    });
}

/** The checks of one service that fail for the same reason. */
type Failure = readonly Check[];

/** Services form one issue if they report errors of the same shape. */
function serviceIssues(failures: readonly Failure[], failing: readonly ServiceRow[]): Issue[] {
    const keyOf = (check: Check) =>
        `${healthOf(check)} ${check.Output === '' ? `service ${check.ServiceName}` : `error ${shapeOf(check.Output)}`}`;
    const alike = new Map(failures.flatMap((checks) => checks.slice(0, 1).map((first) => [first, checks] as const)));
    const ranks = new Map(failing.map((row, rank) => [row.name, rank]));
    return [...groupBy(alike.keys(), keyOf)].flatMap(([key, found]) => {
        const services = [...new Set(found.flatMap((check) => ranks.get(check.ServiceName) ?? []))]
            .sort((a, b) => a - b)
            .flatMap((rank) => failing[rank] ?? []);
        return oldestFirst(found)
            .slice(0, 1)
            .map((check) => ({
                key,
                nodes: [],
                health: healthOf(check) === 'other-role' ? 'critical' : healthOf(check),
                check,
                alike: alike.get(check) ?? [],
                isVaried: new Set(found.map((each) => errorOf(each.Output))).size > 1,
                services,
            }));
    });
}
