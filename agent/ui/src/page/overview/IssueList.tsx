import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Since } from '../../part/Since';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { pathOf } from '../../route/address';
import { Link } from '../../route/router';
import { causeOfService, summaryOf } from '../../text/checks';
import { count, counted } from '../../text/numbers';
import { useCause } from '../catalog/StatusDuration';
import { servicePath } from '../catalog/serviceRows';
import type { Issue } from './issues';

/** Each issue sends a request for its duration, so they are shown in batches. */
const BATCH_SIZE = 20;

/** The number of names shown before “and N more”. */
const NAMES = 3;

/** Lists the causes of all failures, with the services that each affects. */
export function IssueList({ issues }: { issues: readonly Issue[] }): JSX.Element {
    const [limit, setLimit] = useState(BATCH_SIZE);
    return (
        <>
            <ul class="overview-list card" aria-label="Causes">
                {issues.slice(0, limit).map((issue) => (
                    <Item key={issue.key} issue={issue} />
                ))}
            </ul>
            {issues.length > limit && (
                <button type="button" class="button no-print" onClick={() => setLimit(limit + BATCH_SIZE)}>
                    Show {Math.min(BATCH_SIZE, issues.length - limit)} more of {count(issues.length)} causes
                </button>
            )}
        </>
    );
}

const localPath = (name: string) => servicePath({ name, peer: '' });
const nodePath = (name: string) => pathOf('nodes', name);

function Item({ issue }: { issue: Issue }): JSX.Element {
    const { nodes, services, check } = issue;
    const cause = useCause(check, issue.alike);
    const isOneService = nodes.length === 0 && services.length < 2;
    const service = isOneService ? services[0] : undefined;
    const named = (isWanted: (state: string) => boolean) =>
        services.filter((row) => isWanted(row.state)).map((row) => row.name);
    // A service with several causes has the state of the worst one.
    const state = service && (issue.health === 'critical' || service.state === 'down') ? service.state : issue.health;
    return (
        <li>
            <div class="row">
                <Status health={state} />
                {isOneService || nodes.length === 1 ? (
                    <Link
                        to={
                            isOneService
                                ? servicePath({ name: check.ServiceName, peer: check.PeerName ?? '' })
                                : nodePath(check.Node)
                        }
                        class="overview-name cut"
                    >
                        <Visible text={isOneService ? check.ServiceName : check.Node} />
                    </Link>
                ) : (
                    <strong>
                        {nodes.length > 0 ? counted(nodes.length, 'node') : counted(services.length, 'service')}
                    </strong>
                )}
                <span class="soft">
                    {service && `${count(service.passing)} of ${count(service.instances)} passing`}
                    {nodes.length > 0 &&
                        `${nodes.length === 1 ? 'node ' : ''}with ${counted(services.length, 'service')}`}
                    {nodes.length === 0 &&
                        !isOneService &&
                        (issue.isVaried ? 'with errors like this one' : 'with the same error')}
                    {cause && (
                        <>
                            {' '}
                            · <Since since={cause.Since} before={cause.Before} />
                        </>
                    )}
                </span>
            </div>
            <p class="clamp" title={check.Output}>
                <Visible text={nodes.length > 0 ? summaryOf(check) : causeOfService(check, cause?.Cure)} />
            </p>
            {nodes.length > 1 && <Names label="Nodes" names={nodes} to={nodePath} />}
            {!isOneService && (
                <>
                    <Names label="Down" names={named((each) => each === 'down')} to={localPath} />
                    <Names
                        label={issue.health === 'critical' ? 'Degraded' : 'Affected'}
                        names={named((each) => each !== 'down')}
                        to={localPath}
                    />
                </>
            )}
        </li>
    );
}

interface NamesProps {
    readonly label: string;
    readonly names: readonly string[];
    readonly to: (name: string) => string;
}

function Names({ label, names, to }: NamesProps): JSX.Element | null {
    const [isExpanded, setExpanded] = useState(false);
    const shown = isExpanded ? names : names.slice(0, NAMES);
    return names.length === 0 ? null : (
        <div class="overview-names">
            <span class={label === 'Down' ? 'short' : 'soft'}>{label}:</span>
            {shown.map((name) => (
                <Link key={name} to={to(name)} class="tag cut">
                    <Visible text={name} />
                </Link>
            ))}
            {shown.length < names.length && (
                <button type="button" class="button bare small overview-more" onClick={() => setExpanded(true)}>
                    and {count(names.length - shown.length)} more
                </button>
            )}
        </div>
    );
}
