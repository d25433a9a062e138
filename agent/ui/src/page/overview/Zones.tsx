import type { JSX } from 'preact';
import type { Live } from '../../api/live';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { useDatacenter } from '../../route/router';
import { counted } from '../../text/numbers';
import type { Autopilot } from './Servers';

/** The redundancy zones with their healthy servers and voters. */
export function Zones({ autopilot: { value, error } }: { autopilot: Live<Autopilot> }): JSX.Element | null {
    const dc = useDatacenter();
    const zones = Object.entries(value?.RedundancyZones ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
    if (zones.length === 0) {
        return null;
    }
    return (
        <section>
            <h2>Redundancy zones in {dc}</h2>
            <ul class="overview-list card" aria-label="Redundancy zones">
                {zones.map(([name, { Servers, Voters }]) => {
                    const total = Servers?.length ?? 0;
                    const healthy = Servers?.filter((id) => value?.Servers?.[id]?.Healthy).length ?? 0;
                    const health = healthy === 0 ? 'critical' : healthy < total ? 'warning' : 'passing';
                    return (
                        <li key={name} class="overview-finding">
                            <Status health={error ? 'unknown' : health} bare />
                            <div>
                                <p class="overview-name">
                                    <Visible text={name} />
                                </p>
                                <p class="soft">
                                    {healthy} of {counted(total, 'server')} healthy ·{' '}
                                    {counted(Voters?.length ?? 0, 'voter')}
                                </p>
                            </div>
                        </li>
                    );
                })}
            </ul>
        </section>
    );
}
