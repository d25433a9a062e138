import { Fragment, type JSX } from 'preact';
import { Status } from '../../part/Status';
import { Link, useDatacenter } from '../../route/router';
import { LoginButton } from '../../session/LoginButton';
import { useSession } from '../../session/useSession';
import { count } from '../../text/numbers';
import { isOfKind, type ServiceRow } from '../catalog/serviceRows';
import { type Access, limitsOf, type Verdict } from './verdict';

interface VerdictCardProps {
    readonly verdict: Verdict;
    readonly access: Access | undefined;
    /** Whether ACLs may have hidden a part of the catalog. */
    readonly isFiltered: boolean;
    /** The services of the selected datacenter. */
    readonly services: readonly ServiceRow[] | undefined;
}

/** The headline of the overview, with the service counts and any limits of the token. */
export function VerdictCard({ verdict, access, isFiltered, services = [] }: VerdictCardProps): JSX.Element {
    const dc = useDatacenter();
    const isLoggedIn = useSession() !== null;
    const limits = access && limitsOf(access, isFiltered, isLoggedIn);
    const listed = services.filter((row) => isOfKind(row, ''));
    return (
        <section class={`verdict card ${verdict.hasFailed ? 'warning' : verdict.state}`} aria-label="Verdict">
            <div class="verdict-text" role="status">
                <Status health={verdict.state} bare />
                <div>
                    <h2 class="text">{verdict.title}</h2>
                    {verdict.details.length > 0 && <p>{verdict.details.join('. ')}.</p>}
                </div>
            </div>
            {listed.length > 0 && (
                <div class="verdict-counts">
                    {(['down', 'degraded'] as const).map((state) => (
                        <Link key={state} to={`services?status=${state}`}>
                            <strong>{count(listed.filter((row) => row.state === state).length)}</strong> {state}
                        </Link>
                    ))}
                    <Link to="services">
                        <strong>{count(listed.length)}</strong> {listed.length === 1 ? 'service' : 'services'} in {dc}
                    </Link>
                </div>
            )}
            {limits && (
                <div class="verdict-access row">
                    <p>
                        {limits.text}
                        {limits.rules.length > 0 && ' To see everything, use a token with read access to '}
                        {limits.rules.map((rule, index) => (
                            <Fragment key={rule}>
                                <code>{rule}</code>
                                {['.', ' and '][limits.rules.length - 1 - index] ?? ', '}
                            </Fragment>
                        ))}
                    </p>
                    <LoginButton />
                </div>
            )}
        </section>
    );
}
