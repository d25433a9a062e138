import type { JSX } from 'preact';
import { type Column, List } from '../../part/List';
import { Status } from '../../part/Status';
import { useNarrow } from '../../part/useNarrow';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { causeOf, summaryOf } from '../../text/checks';
import { count } from '../../text/numbers';
import type { HealthIssue } from './issues';
import { StatusDuration, useCause } from './StatusDuration';
import './catalog.css';

/** Lists the services and nodes that are not passing, with their causes. */
export function IssueList({ issues }: { issues: readonly HealthIssue[] }): JSX.Element {
    const isNarrow = useNarrow();
    return (
        <List
            label="Not passing"
            rows={issues}
            columns={columnsOf(isNarrow)}
            keyOf={keyOf}
            to={addressOfIssue}
            height={60}
            heightOnPhone={84}
        />
    );
}

const keyOf = (issue: HealthIssue) => `${issue.kind} ${issue.name}`;

function addressOfIssue({ kind, name }: HealthIssue): string {
    return kind === 'node' ? pathOf('nodes', name) : pathOf('services', name, 'instances');
}

function columnsOf(isNarrow: boolean): readonly Column<HealthIssue>[] {
    return [
        {
            name: 'Name',
            width: 'minmax(0, 2fr)',
            cell: (issue) => (
                <>
                    <span title={issue.name}>
                        <Visible text={issue.name} />
                    </span>
                    <span class="line soft">{impactOf(issue)}</span>
                    <span class="line on-phone soft cut">
                        <Visible text={textOf(issue)} />
                    </span>
                </>
            ),
        },
        {
            name: 'Status',
            width: isNarrow ? '124px' : 'minmax(0, 3fr)',
            onPhone: true,
            cell: (issue) => <IssueCause issue={issue} />,
        },
    ];
}

function IssueCause({ issue }: { issue: HealthIssue }): JSX.Element {
    const cause = useCause(issue.cause);
    return (
        <>
            <Status health={issue.health} />
            <StatusDuration cause={cause} />
            <span class="line off-phone soft cut" title={issue.cause?.Output}>
                <Visible text={textOf(issue, cause?.Cure)} />
            </span>
        </>
    );
}

function textOf({ kind, cause }: HealthIssue, remedy?: string): string {
    return cause === undefined ? '' : kind === 'node' ? summaryOf(cause) : causeOf(cause, remedy);
}

/** Describes the impact. */
function impactOf({ kind, affected, total }: HealthIssue): string {
    if (kind === 'node') {
        const services = affected === 1 ? '1 service' : `${count(affected)} services`;
        return affected === 0 ? 'Node' : `Node running ${services}`;
    }
    if (total === undefined) {
        return `Service, ${affected === 1 ? '1 instance' : `${count(affected)} instances`} not passing`;
    }
    if (total === 1) {
        return 'Service, 0 of 1 passing';
    }
    const passing = Math.max(0, total - affected);
    return `Service, ${count(passing)} of ${count(total)} passing`;
}
