import { expect, it } from 'vitest';
import type { Check, Health, ServiceSummary } from '../../api/records';
import { causeOfService } from '../../text/checks';
import { serviceRows } from '../catalog/serviceRows';
import { stateOf } from '../catalog/serviceState';
import cases from './causes.cases.txt?raw';
import { issuesOf } from './issues';

const check = (
    Node: string,
    ServiceName: string,
    Output: string,
    Status = 'critical',
    CheckID = ServiceName || 'disk',
) => ({ Node, ServiceName, ServiceID: ServiceName, Status, CheckID, Name: CheckID, Output, Notes: '' }) as Check;

/** Builds the responses of the servers for services with one instance on each of the given nodes. */
function report(placement: Record<string, readonly string[]>, checks: readonly Check[]) {
    const summary = (Name: string, Nodes: readonly string[]) => {
        const Instances = Nodes.map((Node) => ({
            Node,
            ID: Name,
            Failing: checks.filter((each) => each.Node === Node && [Name, ''].includes(each.ServiceName)),
        }));
        return { Name, Nodes, InstanceCount: Nodes.length, Instances } as unknown as ServiceSummary;
    };
    const fails = (name: string, node: string) =>
        checks.some((each) => each.Node === node && [name, ''].includes(each.ServiceName));
    const all = Object.entries(placement).map(([name, nodes]) => summary(name, nodes));
    const failing = Object.entries(placement)
        .map(([name, nodes]) =>
            summary(
                name,
                nodes.filter((node) => fails(name, node)),
            ),
        )
        .filter((each) => each.InstanceCount > 0);
    const services = serviceRows(all, failing, checks);
    return { services, issues: issuesOf(checks, services) };
}

const grouped = (...input: Parameters<typeof report>) =>
    report(...input).issues.map(
        (issue) => `${issue.nodes} | ${issue.services.map((row) => `${row.name} ${row.state}`)}`,
    );

it('attributes everything on a failing node to the node', () => {
    const checks = [check('n1', '', 'full'), check('n1', 'a', 'cannot write'), check('n2', 'c', 'slow', 'warning')];
    expect(grouped({ a: ['n1', 'n2'], b: ['n1'], c: ['n2'] }, checks)).toEqual([
        'n1 | b down,a degraded',
        ' | c warning',
    ]);
});

it('groups nodes with the same failing check and services with the same error', () => {
    const checks = [
        check('n1', '', '98%'),
        check('n2', '', '99%'),
        check('n3', 'a', 'no db'),
        check('n4', 'b', 'no db'),
    ];
    expect(grouped({ a: ['n3'], b: ['n3', 'n4'] }, checks)).toEqual([' | a down,b degraded', 'n1,n2 | ']);
});

it('never blames a node whose own checks pass', () => {
    const checks = ['a', 'b', 'c'].map((name) => check('n1', name, `${name} refused`));
    const placement = { a: ['n1', 'n2'], b: ['n1', 'n2'], c: ['n1', 'n2'] };
    expect(grouped(placement, checks)).toEqual([' | a degraded', ' | b degraded', ' | c degraded']);
});

it.each(cases.split('\n').filter((line) => /^\d/.test(line)))('finds the causes that status finds: %s', (line) => {
    const [count, ...outputs] = line.split(' | ');
    const checks = outputs.map((output, index) => check(`n${index}`, 'web', output));
    expect(report({ web: checks.map(({ Node }) => Node) }, checks).issues).toHaveLength(Number(count));
});

it('groups errors that differ by address, also on one node', () => {
    const refused = (node: string, name: string, port: number) =>
        check(node, name, `dial tcp 10.0.0.1:${port}: connect: connection refused`);
    const spread = [refused('n1', 'a', 81), refused('n1', 'b', 82), refused('n2', 'c', 83)];
    expect(report({ a: ['n1'], b: ['n1'], c: ['n2'] }, spread).issues).toMatchObject([
        { nodes: [], isVaried: true, services: { length: 3 } },
    ]);
    const together = [refused('n1', 'a', 81), refused('n1', 'b', 82), refused('n1', 'c', 83)];
    expect(grouped({ a: ['n1'], b: ['n1'], c: ['n1'] }, together)).toEqual([' | a down,b down,c down']);
});

it('counts a database in its other role as a failure only if no instance serves', () => {
    const placement = { primary: ['n1', 'n2', 'n3'] };
    const replica = (node: string) =>
        check(node, 'primary', `PostgreSQL ${node}:5432: wrong role: the server is a replica`);
    const stopped = (node: string) =>
        check(node, 'primary', `PostgreSQL ${node}:5432: dial tcp ${node}:5432: connect: connection refused`);
    const summary = (...checks: Check[]) => {
        const found = report(placement, checks);
        const causes = found.issues.map((issue) => `${issue.health} ${causeOfService(issue.check)}`);
        return [
            ...found.services.map((row) => `${row.state} ${row.passing}/${row.instances}+${row.inOtherRole}`),
            ...causes,
        ];
    };
    expect(summary(replica('n2'), replica('n3'))).toEqual(['passing 1/1+2']);
    const refused = 'critical primary: connection refused (n3:5432)';
    expect(summary(replica('n2'), stopped('n3'))).toEqual(['degraded 1/2+1', refused]);
    expect(summary(replica('n1'), replica('n2'), stopped('n3'))).toEqual(['down 0/3+0', refused]);
    expect(summary(replica('n1'), replica('n2'), replica('n3'))).toEqual([
        'down 0/3+0',
        'critical No database is a primary',
    ]);
});

it('derives the same state from summaries as from the instances', () => {
    const healths: readonly Health[] = ['passing', 'warning', 'critical', 'maintenance'];
    const checksOf = (node: string, service: string, health: Health) => {
        const id = service === '' ? '_node_maintenance' : '_service_maintenance:a';
        return health === 'passing'
            ? []
            : [health === 'maintenance' ? check(node, service, '', 'critical', id) : check(node, service, 'x', health)];
    };
    for (let digits = 0; digits < 4 ** 4; digits += 1) {
        const [own1 = 0, node1 = 0, own2 = 0, node2 = 0] = [0, 2, 4, 6].map((shift) => (digits >> shift) & 3);
        const at = (rank: number) => healths[rank] ?? 'passing';
        const checks = [
            checksOf('n1', 'a', at(own1)),
            checksOf('n1', '', at(node1)),
            checksOf('n2', 'a', at(own2)),
            checksOf('n2', '', at(node2)),
        ].flat();
        const expected = stateOf([at(Math.max(own1, node1)), at(Math.max(own2, node2))]);
        expect(report({ a: ['n1', 'n2'] }, checks).services[0]?.state, JSON.stringify(checks)).toBe(expected);
    }
});
