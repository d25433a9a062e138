import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { request, withQuery } from '../api/client';
import './FormError.css';

/** Only the response header matters, so the filter keeps the body small. */
const SERVERS = withQuery('/v1/agent/members', { filter: 'Tags.role == "consul"' });

/** Warns when the servers in this agent's LAN pool belong to different Raft clusters. Any page may then show only part of the data. */
export function SplitCluster(): JSX.Element | null {
    const [clusters, setClusters] = useState(0);
    useEffect(() => {
        request(SERVERS).then(
            (response) => setClusters(Number(response.headers.get('X-Praetor-Raft-Clusters') ?? 0)),
            // The page reports its own request errors.
            () => setClusters(0),
        );
    }, []);
    if (clusters < 2) {
        return null;
    }
    return (
        <div class="error" role="alert">
            <strong>The servers belong to {clusters} different Raft clusters and hold different data.</strong>
            <p>
                Run <code>praetor members</code> to list them, then follow{' '}
                <code>docs/operate/failures/split-cluster.md#servers-belong-to-different-raft-clusters</code> in the
                manual.
            </p>
        </div>
    );
}
