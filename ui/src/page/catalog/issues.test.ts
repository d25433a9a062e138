import { expect, it } from 'vitest';
import type { Check, ServiceSummary } from '../../api/records';
import { issuesOf } from './issues';

const check = (Node: string, ServiceName: string, Status = 'critical', CheckID = `${ServiceName}-1`) =>
    ({ Node, ServiceName, ServiceID: ServiceName, Status, CheckID, Name: CheckID }) as Check;

const service = (Name: string, InstanceCount: number, Nodes: readonly string[], ChecksWarning = 0) =>
    ({ Name, InstanceCount, Nodes, ChecksWarning, ChecksCritical: 1, ChecksPassing: 0 }) as unknown as ServiceSummary;

it('sorts by severity and names each cause', () => {
    const issues = issuesOf({
        checks: [
            check('n1', '', 'critical', 'serfHealth'),
            check('n2', 'web'),
            check('n2', 'slow', 'warning'),
            check('n3', 'pay', 'critical', '_service_maintenance:pay'),
        ],
        services: [
            service('web', 1, ['n2']),
            service('slow', 1, ['n2'], 1),
            service('pay', 1, ['n3']),
            service('lost', 2, ['n1']),
            service('spread', 1, ['n1']),
        ],
        totals: new Map([
            ['web', 3],
            ['slow', 1],
            ['pay', 1],
            ['lost', 2],
            ['spread', 2],
        ]),
    });
    expect(issues.map((each) => [each.name, each.health, each.isLost, each.affected, each.cause?.CheckID])).toEqual([
        ['lost', 'critical', true, 2, 'serfHealth'],
        ['n1', 'critical', false, 2, 'serfHealth'],
        ['web', 'critical', false, 1, 'web-1'],
        ['slow', 'warning', false, 1, 'slow-1'],
        ['pay', 'maintenance', false, 1, '_service_maintenance:pay'],
    ]);
});

it('does not report a service as down when its instance count is unknown', () => {
    const issues = issuesOf({
        checks: [check('n', 'web')],
        services: [service('web', 1, ['n'])],
        totals: undefined,
    });
    expect(issues.map((each) => each.isLost)).toEqual([false]);
});
