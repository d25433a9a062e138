import type { JSX } from 'preact';
import { Status } from '../../part/Status';
import { useDatacenter } from '../../route/router';
import { counted } from '../../text/numbers';

/** A result of /v1/praetor/doctor. */
export interface Finding {
    readonly ID: string;
    readonly Level: 'ok' | 'warn' | 'fail';
    readonly Message: string;
    readonly Fix: string;
}

const HEALTHS = { ok: 'passing', warn: 'warning', fail: 'critical' } as const;

interface DoctorProps {
    /** The findings that count for the verdict. */
    readonly faults: readonly Finding[];
    readonly others: readonly Finding[];
}

/** The findings of `praetor doctor`: faults, then advisory warnings. Those that pass are collapsed. */
export function Doctor({ faults, others }: DoctorProps): JSX.Element | null {
    const dc = useDatacenter();
    if (faults.length + others.length === 0) {
        return null;
    }
    const passing = others.filter(({ Level }) => Level === 'ok');
    const advisory = others.filter(({ Level }) => Level !== 'ok');
    return (
        <section class={faults.length > 0 ? undefined : 'overview-doctor'}>
            <h2>Doctor’s findings in {dc}</h2>
            <ul class="overview-list card" aria-label="Doctor’s findings">
                {faults.map((finding) => (
                    <li key={finding.ID}>
                        <FindingView finding={finding} />
                    </li>
                ))}
                {advisory.length > 0 && (
                    <li>
                        <details open={faults.length === 0}>
                            <summary class="soft">{counted(advisory.length, 'advisory warning')}</summary>
                            {advisory.map((finding) => (
                                <FindingView key={finding.ID} finding={finding} />
                            ))}
                        </details>
                    </li>
                )}
                {passing.length > 0 && (
                    <li>
                        <details>
                            <summary class="soft">{counted(passing.length, 'check')} passed</summary>
                            {passing.map((finding) => (
                                <FindingView key={finding.ID} finding={finding} />
                            ))}
                        </details>
                    </li>
                )}
            </ul>
        </section>
    );
}

function FindingView({ finding: { Level, Message, Fix } }: { finding: Finding }): JSX.Element {
    return (
        <div class="overview-finding">
            <Status health={HEALTHS[Level]} bare />
            <div>
                <p class="text">{Message}</p>
                {Fix !== '' && <p class="soft text">Fix: {Fix}</p>}
            </div>
        </div>
    );
}
