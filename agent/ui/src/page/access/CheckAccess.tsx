import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Token } from '../../api/acl';
import { isUnsupported, withQuery } from '../../api/client';
import { checksOf, useExplanations } from '../../api/explainAccess';
import { useLive } from '../../api/live';
import { useOptional } from '../../api/optional';
import { usePolled } from '../../api/usePolled';
import { FormError } from '../../part/FormError';
import { Loading } from '../../part/Problem';
import { useDatacenter, useParameter } from '../../route/router';
import { usePermission } from '../../session/usePermission';
import { useSession } from '../../session/useSession';
import { settings } from '../../settings';
import type { Denial } from '../../text/missingRule';
import { AccessDecisions } from './AccessDecisions';
import { AccessPage } from './AccessPage';
import { DebouncedField } from './DebouncedField';
import { RESOURCES } from './resources';
import { tokenName } from './tokenName';
import './CheckAccess.css';

const UNKNOWN_TOKEN = 'No token has this accessor ID. It may have expired or been deleted.';

/** Shows what a token can do with a resource, and which rule decides that. */
export function CheckAccess(): JSX.Element {
    const own = useSession()?.accessor ?? '';
    const [id, setId] = useParameter('resource', 'key');
    const [segment, setSegment] = useParameter('segment');
    const [accessor, setAccessor] = useParameter('accessor');
    const resource = RESOURCES.find((each) => each.id === id) ?? RESOURCES[0];
    const isComplete = resource !== undefined && (resource.named === undefined || segment !== '');

    const mayList = usePermission('acl', 'read', true);
    const path = withQuery('/v1/acl/tokens', { dc: useDatacenter() });
    const list = useLive<readonly Token[]>(mayList && settings.aclsEnabled ? path : undefined);
    const tokens = useOptional(list) ?? [];
    // The text could be a secret, so it enters no URL until it is known to be an accessor ID.
    const [typed, setTyped] = useState<string>();
    const typedAccessor =
        typed === '' || typed === own
            ? typed
            : tokens.find((token) => [token.AccessorID, token.SecretID].includes(typed?.toLowerCase() ?? '-'))
                  ?.AccessorID;
    useEffect(() => {
        if (typedAccessor !== undefined) {
            setAccessor(typedAccessor);
            setTyped(undefined);
        }
    }, [typedAccessor, setAccessor]);
    const tokenError = mayList === false ? 'Your token needs acl:read to check another token.' : list.error;

    const permissions = (isComplete && typed === undefined ? resource.levels : []).map((access) => ({
        resource: resource?.id ?? '',
        access,
        segment,
    }));
    const target = accessor === own ? '' : accessor;
    const { value, error } = useExplanations(permissions, target);
    const isOff = error?.status === 401;
    const who = typed === undefined && tokens.find((token) => token.AccessorID === accessor);
    return (
        <AccessPage tab="why" error={isOff ? error : undefined}>
            <div class="card access-query">
                <DebouncedField
                    name="Token"
                    value={typed ?? accessor}
                    placeholder={own === '' ? 'Anonymous token' : 'Your token'}
                    options={tokens.map((token) => [token.AccessorID, tokenName(token)])}
                    hint={who ? tokenName(who) : 'An accessor ID. Leave empty to use your own token.'}
                    onChange={(text) => setTyped(text.trim())}
                />
                <label class="field">
                    <span class="name">Resource</span>
                    <select class="input" value={resource?.id} onChange={(event) => setId(event.currentTarget.value)}>
                        {RESOURCES.map((each) => (
                            <option key={each.id} value={each.id}>
                                {each.name}
                            </option>
                        ))}
                    </select>
                </label>
                {resource?.named && (
                    <DebouncedField
                        name={resource.named}
                        value={segment}
                        placeholder="Full name"
                        onChange={setSegment}
                    />
                )}
            </div>
            {typed !== undefined && typedAccessor === undefined && (
                <FormError error={tokenError ?? (list.value && UNKNOWN_TOKEN)} />
            )}
            {permissions.length > 0 && !value && !error && <Loading />}
            {isUnsupported(error) ? (
                <Unexplained permissions={permissions} isOwn={target === ''} />
            ) : (
                <FormError error={error?.status === 404 ? UNKNOWN_TOKEN : error} />
            )}
            {value && resource && <AccessDecisions levels={resource.levels} decisions={value} />}
        </AccessPage>
    );
}

/** Consul servers only allow or deny, and only for the calling token. They do not say whether `list` is enforced. */
function Unexplained({ permissions, isOwn }: { permissions: readonly Denial[]; isOwn: boolean }): JSX.Element {
    const checked = permissions.filter(({ access }) => access !== 'list');
    const path = withQuery('/v1/internal/acl/authorize', { dc: useDatacenter() });
    const { value, error } = usePolled<readonly { Allow: boolean }[]>(isOwn ? path : undefined, 5, checksOf(checked));
    return value ? (
        <AccessDecisions
            levels={checked.map(({ access }) => access)}
            decisions={value.map(({ Allow }) => ({ Allowed: Allow }))}
        />
    ) : (
        <FormError error={isOwn ? error : 'Consul servers can check only the token that you are logged in with.'} />
    );
}
