import type { JSX } from 'preact';
import type { Token } from '../../api/acl';
import { read, withQuery } from '../../api/client';
import { refresh, useLive } from '../../api/live';
import { EditForm } from '../../part/EditForm';
import { Page } from '../../part/Page';
import { Loading } from '../../part/Problem';
import { useDatacenter } from '../../route/router';
import { usePermission } from '../../session/usePermission';
import { useSession } from '../../session/useSession';
import { AllRules } from './AllRules';
import { Gone } from './Gone';
import { GrantsField } from './GrantsField';
import { grantsOf, holderOf } from './grants';
import { TokenActions } from './TokenActions';
import { TokenFacts } from './TokenFacts';
import { tokenName } from './tokenName';
import { useDraft } from './useDraft';

const PARENT = { to: 'acls/tokens', name: 'Tokens' };

/** A token with its permissions and secret. */
export function TokenPage({ id }: { id: string }): JSX.Element {
    const datacenter = useDatacenter();
    const path = withQuery(`/v1/acl/token/${encodeURIComponent(id)}`, { dc: datacenter });
    // Any token can read itself, but only through the self endpoint.
    const isOwn = useSession()?.accessor === id;
    const { value: current, error } = useLive<Token>(
        isOwn ? withQuery('/v1/acl/token/self', { dc: datacenter }) : path,
    );
    const mayReadRules = usePermission('acl', 'read') === true;
    const draft = useDraft(current);
    const token = draft.value;
    if (token === undefined) {
        return (
            <Page title="Token" parent={PARENT}>
                {error ? <Gone error={error} what="token" /> : <Loading />}
            </Page>
        );
    }
    const save = async () => {
        const { value } = await read<Token>(path, { method: 'PUT', body: token });
        draft.reset(value);
        refresh('/v1/acl/');
    };
    return (
        <Page title={tokenName(current ?? token)} parent={PARENT} actions={<TokenActions token={token} path={path} />}>
            {error && <Gone error={error} what="token" />}
            <section class="card access-facts">
                <TokenFacts token={token} />
            </section>
            <EditForm
                what="token"
                isChanged={draft.isChanged}
                isOutdated={draft.isOutdated}
                onSave={save}
                onDiscard={() => draft.reset()}
            >
                <label class="field">
                    <span class="name">Description</span>
                    <input
                        class="input"
                        value={token.Description}
                        onInput={(event) => draft.change({ Description: event.currentTarget.value })}
                    />
                </label>
                <GrantsField
                    grants={grantsOf(token)}
                    kinds={['policy', 'role', 'service', 'node', 'template']}
                    onChange={(grants) => draft.change(holderOf(grants))}
                />
            </EditForm>
            {mayReadRules && <AllRules id={id} />}
        </Page>
    );
}
