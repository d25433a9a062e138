import type { JSX } from 'preact';
import type { AuthMethod, BindingRule } from '../../api/acl';
import { withQuery } from '../../api/client';
import { useLive } from '../../api/live';
import { Facts } from '../../part/Facts';
import { Page } from '../../part/Page';
import { Loading, Problem } from '../../part/Problem';
import { Link, useDatacenter } from '../../route/router';
import { tokenTtlOf } from './AuthMethods';
import { BindingRules } from './BindingRules';
import { Gone } from './Gone';
import { RulesText } from './RulesText';

const PARENT = { to: 'acls/auth-methods', name: 'Auth methods' };

/** An auth method and the permissions that its logins receive. */
export function AuthMethodPage({ id }: { id: string }): JSX.Element {
    const datacenter = useDatacenter();
    const { value: method, error } = useLive<AuthMethod>(
        withQuery(`/v1/acl/auth-method/${encodeURIComponent(id)}`, { dc: datacenter }),
    );
    const rules = useLive<readonly BindingRule[]>(
        withQuery('/v1/acl/binding-rules', { authmethod: id, dc: datacenter }),
    );
    if (method === undefined) {
        return (
            <Page title={id} parent={PARENT}>
                {error ? <Gone error={error} what="auth method" /> : <Loading />}
            </Page>
        );
    }
    return (
        <Page
            title={method.DisplayName || method.Name}
            parent={PARENT}
            actions={
                <Link to={`acls/tokens?filter=${encodeURIComponent(`method:"${method.Name}"`)}`} class="button">
                    View tokens
                </Link>
            }
        >
            <section class="card access-facts stack">
                <Facts
                    facts={[
                        ['Name', method.Name],
                        ['Type', method.Type],
                        ['Description', method.Description || undefined],
                        ['Token TTL', tokenTtlOf(method)],
                        ['Token scope', method.TokenLocality === 'global' ? 'Global' : 'Local'],
                    ]}
                />
                <h2>Configuration</h2>
                <RulesText text={JSON.stringify(method.Config ?? {}, null, 2)} isJson />
            </section>
            {rules.error && <Problem error={rules.error} />}
            {rules.value && <BindingRules rules={rules.value} />}
        </Page>
    );
}
