import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { withQuery } from '../../api/client';
import type { ConnectionExplanation } from '../../api/mesh';
import { usePolled } from '../../api/usePolled';
import { Action } from '../../part/Action';
import { Loading, Problem } from '../../part/Problem';
import { Status } from '../../part/Status';
import { Visible } from '../../part/Visible';
import { Link, useDatacenter, useNavigate, useParameter } from '../../route/router';
import { toWrite } from '../../session/permissions';
import { Decision } from './Decision';
import { deciding, intentionPath } from './intentions';
import { type Pair, PairFields, trimmed } from './PairFields';
import { useIntentions } from './useIntentions';

const POLL_SECONDS = 3;

const STATES = {
    ok: ['passing', 'OK'],
    warning: ['warning', 'Warning'],
    broken: ['critical', 'Broken'],
    unknown: ['unknown', 'Not checked'],
} as const;

export const checkPath = (source: string, destination: string) =>
    withQuery('intentions/check', { source, destination });

/** Shows whether one service can call another, and checks each link between them. */
export function CheckConnection(): JSX.Element {
    const [source] = useParameter('source');
    const [destination] = useParameter('destination');
    return (
        <div class="stack" key={checkPath(source, destination)}>
            <PairForm initial={{ SourceName: source, DestinationName: destination }} />
            {source !== '' && destination !== '' && (
                <>
                    <Verdict source={source} destination={destination} />
                    <Steps source={source} destination={destination} />
                </>
            )}
        </div>
    );
}

function PairForm({ initial }: { initial: Pair }): JSX.Element {
    const [pair, setPair] = useState(initial);
    const go = useNavigate();
    return (
        <form
            class="card mesh-card stack"
            onSubmit={(event) => {
                event.preventDefault();
                const { SourceName, DestinationName } = trimmed(pair);
                go(checkPath(SourceName, DestinationName));
            }}
        >
            <PairFields value={pair} onChange={setPair} />
            <p>
                <button type="submit" class="button main">
                    Check
                </button>
            </p>
        </form>
    );
}

interface Ends {
    readonly source: string;
    readonly destination: string;
}

function Verdict({ source, destination }: Ends): JSX.Element {
    const { value, error } = useIntentions();
    const intention = deciding(value ?? [], source, destination);
    if (value === undefined) {
        return error ? <Problem error={error} /> : <Loading />;
    }
    return (
        <section class="card mesh-card row" aria-label="Intention">
            <h2>Intention</h2>
            {intention ? (
                <Decision action={intention.Action} />
            ) : (
                <span class="soft">No visible intention matches.</span>
            )}
            {intention && (
                <Link class="button push" to={intentionPath(intention)}>
                    Open intention
                </Link>
            )}
            {!intention && (
                <Action
                    needs={toWrite('intention', destination)}
                    class="button push"
                    to={withQuery('intentions/create', { source, destination })}
                >
                    New intention
                </Action>
            )}
        </section>
    );
}

function Steps({ source, destination }: Ends): JSX.Element | null {
    const path = withQuery('/v1/praetor/connect/explain', { dc: useDatacenter(), source, destination });
    const { value, error } = usePolled<ConnectionExplanation>(path, POLL_SECONDS);
    if (value === undefined) {
        return error ? <Problem error={error} /> : null;
    }
    return (
        <>
            <ol class="card mesh-rows" aria-label="Links">
                {value.Steps.map((step, index) => (
                    <li key={index} class="mesh-step">
                        <span class="row">
                            <Status health={STATES[step.Status][0]} label={STATES[step.Status][1]} bare />
                            <strong>{step.Name}</strong>
                        </span>
                        <div>
                            <p>
                                <Visible text={step.Detail} />
                            </p>
                            {step.Fix && (
                                <p class="soft">
                                    Fix: <Visible text={step.Fix} />
                                </p>
                            )}
                        </div>
                    </li>
                ))}
            </ol>
            {value.Limits.length > 0 && <h2>Limits</h2>}
            {value.Limits.map((limit) => (
                <p key={limit} class="soft text">
                    {limit}
                </p>
            ))}
        </>
    );
}
