import type { JSX } from 'preact';
import { withQuery } from '../../api/client';
import { useFetched } from '../../api/useFetched';
import { Command } from '../../part/Command';
import { useNow } from '../../part/useNow';
import { useDatacenter } from '../../route/router';
import { isAgentless } from '../../text/agentless';
import { clockTime, lengthOf, millisecondsOf } from '../../text/time';
import './Listing.css';

/** The reason that an object is in the catalog: /v1/praetor/explain/listing. */
export interface Explanation {
    readonly Reason: string;
    /** When the servers will remove it, in RFC 3339. Empty if they will not. */
    readonly Until: string;
    /** How long it must be critical before its agent deregisters it. Empty if the agent will not. */
    readonly DeregisterAfter: string;
    readonly Removal: { readonly How: string; readonly Command: string };
}

interface ListingProps {
    readonly node: string;
    /** The instance ID, or undefined for the node itself. */
    readonly id?: string;
    /** A change of this value reloads the explanation. */
    readonly trigger: unknown;
}

/** Explains why a failed node or instance is still listed and how to remove it. */
export function Listing({ node, id, trigger }: ListingProps): JSX.Element | null {
    const dc = useDatacenter();
    const now = useNow();
    const found = useFetched<Explanation>(withQuery('/v1/praetor/explain/listing', { dc, node, id }), trigger, 2);
    if (found === undefined) {
        return null;
    }
    const { Reason, Until, DeregisterAfter, Removal } = found;
    return (
        <section class="listing card">
            <h2>Why it is still listed</h2>
            <p class="text">{Reason}</p>
            {/* The page shows a cluster-owned instance's deadline as its lease. */}
            {Until && !isAgentless(node) && (
                <p>
                    The servers will remove it automatically in{' '}
                    <time dateTime={Until} title={clockTime(Until)}>
                        {lengthOf(Date.parse(Until) - now)}
                    </time>
                    .
                </p>
            )}
            {DeregisterAfter && (
                <p>
                    It is deregistered automatically after being critical for{' '}
                    {lengthOf(millisecondsOf(DeregisterAfter))}.
                </p>
            )}
            <p class="soft">To remove it now, use the command below. {Removal.How}</p>
            <Command text={Removal.Command} />
        </section>
    );
}
