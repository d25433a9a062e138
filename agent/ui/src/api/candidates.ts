import { withQuery } from './client';
import { useOptionalList } from './reports';

/** A change that `kv sync -canary` is trying on some instances: /v1/praetor/candidates. */
export interface Candidate {
    readonly ID: string;
    readonly Prefix: string;
    readonly Message?: string;
    /** Like the canaries, only those that the token can read. */
    readonly Keys: readonly string[];
    readonly Canaries: readonly { readonly Node: string; readonly ServiceID: string; readonly ServiceName: string }[];
}

const POLL_SECONDS = 5;

/** Follows the active candidates of a datacenter. */
export const useCandidates = (dc: string) =>
    useOptionalList<Candidate>(withQuery('/v1/praetor/candidates', { dc }), POLL_SECONDS);
