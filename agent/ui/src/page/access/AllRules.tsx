import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ExpandedToken, Policy } from '../../api/acl';
import { withQuery } from '../../api/client';
import { usePolled } from '../../api/usePolled';
import { FormError } from '../../part/FormError';
import { pathOf } from '../../route/address';
import { Link, useDatacenter } from '../../route/router';
import { RulesText } from './RulesText';

const POLL_SECONDS = 3;

/** A token's effective rules, including those from its roles and identities. */
export function AllRules({ id }: { id: string }): JSX.Element {
    const [isOpen, setOpen] = useState(false);
    const path = withQuery(`/v1/acl/token/${encodeURIComponent(id)}`, { expanded: true, dc: useDatacenter() });
    const { value, error } = usePolled<ExpandedToken>(isOpen ? path : undefined, POLL_SECONDS);
    const policies = value && (value.ExpandedPolicies ?? []);
    return (
        <details class="card access-rules" onToggle={(event) => setOpen(event.currentTarget.open)}>
            <summary>Effective rules</summary>
            <FormError error={error} />
            {policies?.length === 0 && <p class="soft">None.</p>}
            {policies?.map((policy) => (
                <section key={policy.ID}>
                    <h3 class="text">
                        <PolicyName policy={policy} />
                        {policy.Datacenters && <span class="soft"> in {policy.Datacenters.join(', ')}</span>}
                    </h3>
                    <RulesText text={policy.Rules.trim()} />
                </section>
            ))}
        </details>
    );
}

/**
 * Identities and templates have synthetic policies, which have no page and whose names are derived from their rules.
 */
function PolicyName({ policy }: { policy: Policy }): JSX.Element {
    const template = /^synthetic policy generated from templated policy: (.+)$/.exec(policy.Description)?.[1];
    if (template !== undefined) {
        return <>{template}</>;
    }
    return <Link to={pathOf('acls', 'policies', policy.ID)}>{policy.Name}</Link>;
}
