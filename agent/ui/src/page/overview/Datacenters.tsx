import type { JSX } from 'preact';
import type { Live } from '../../api/live';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { Link } from '../../route/router';
import { causeOfService } from '../../text/checks';
import type { Report } from './reports';
import type { Verdict } from './verdict';

interface DatacentersProps {
    readonly verdicts: ReadonlyMap<string, Verdict>;
    /** Excludes the selected datacenter, whose causes are listed in full. */
    readonly reports: ReadonlyMap<string, Live<Report>>;
}

/** The verdict on each datacenter, with its worst cause or the reason that it is unknown. */
export function Datacenters({ verdicts, reports }: DatacentersProps): JSX.Element {
    return (
        <section class="overview-datacenters">
            <h2>Datacenters</h2>
            <ul class="overview-list card" aria-label="Datacenters">
                {[...verdicts].map(([name, { state, title }]) => {
                    const { value, error } = reports.get(name) ?? {};
                    const check = value?.issue?.check;
                    const reason =
                        error?.message ??
                        (check && [check.ServiceName, causeOfService(check)].filter(Boolean).join(': '));
                    return (
                        <li key={name}>
                            <div class="row">
                                <Status health={state} bare />
                                <Link to="overview" datacenter={name} class="overview-name text">
                                    {name}
                                </Link>
                                <span>{title}</span>
                            </div>
                            {reason && (
                                <p class="soft clamp">
                                    <Visible text={reason} />
                                </p>
                            )}
                        </li>
                    );
                })}
            </ul>
        </section>
    );
}
