import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Token } from '../../api/acl';
import { read, UnknownOutcome, withQuery } from '../../api/client';
import { EditForm } from '../../part/EditForm';
import { Page } from '../../part/Page';
import { useReplace } from '../../part/useReplace';
import { useDatacenter } from '../../route/router';
import { showSecret } from '../../session/NewSecret';
import { goDuration } from '../../text/goDuration';
import { GrantsField } from './GrantsField';
import { type Grant, holderOf } from './grants';

const TTLS = ['1h', '8h', '1d', '7d', '30d', '365d'];

/** crypto.randomUUID is not available over plain HTTP. */
const randomUuid = () =>
    'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () =>
        ((crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) % 16).toString(16),
    );

export function NewToken(): JSX.Element {
    const datacenter = useDatacenter();
    const go = useReplace();
    const [description, setDescription] = useState('');
    const [grants, setGrants] = useState<readonly Grant[]>([]);
    const [isLocal, setLocal] = useState(false);
    const [ttl, setTtl] = useState('');
    // With a fixed ID, a request that the user or the browser repeats cannot create a second token.
    const [AccessorID] = useState(randomUuid);
    const create = async () => {
        if (ttl.trim() !== '' && !/[1-9]/.test(ttl)) {
            // The API takes zero for no expiry.
            throw new Error('A token must last at least one minute. Leave the field empty for one that never expires.');
        }
        const body = {
            AccessorID,
            Description: description,
            Local: isLocal,
            ...holderOf(grants),
            ...(ttl.trim() && { ExpirationTTL: goDuration(ttl) }),
        };
        const path = (end: string) => withQuery(`/v1/acl/token${end}`, { dc: datacenter });
        const { value } = await read<Token>(path(''), { method: 'PUT', body }).catch((error: Error) =>
            error instanceof UnknownOutcome || error.message.includes('AccessorID is already in use')
                ? read<Token>(path(`/${AccessorID}`)).catch(() => Promise.reject(error))
                : Promise.reject(error),
        );
        go(`acls/tokens/${value.AccessorID}`);
        showSecret(value);
    };
    return (
        <Page title="New token" parent={{ to: 'acls/tokens', name: 'Tokens' }}>
            <EditForm what="token" isChanged={description !== '' || grants.length > 0} onSave={create} isNew>
                <label class="field">
                    <span class="name">Description</span>
                    <input
                        class="input"
                        required
                        placeholder="The user or application that will use it"
                        value={description}
                        onInput={(event) => setDescription(event.currentTarget.value)}
                    />
                </label>
                <GrantsField
                    grants={grants}
                    kinds={['policy', 'role', 'service', 'node', 'template']}
                    onChange={setGrants}
                />
                <label class="field">
                    <span class="name">Expires after</span>
                    <input
                        class="input"
                        list="token-lives"
                        placeholder="Never"
                        pattern="(\s*[0-9.]+\s*[dhms])+\s*"
                        title="A duration such as 8h or 30d"
                        autocomplete="off"
                        value={ttl}
                        onInput={(event) => setTtl(event.currentTarget.value)}
                    />
                    <datalist id="token-lives">
                        {TTLS.map((each) => (
                            <option key={each} value={each} />
                        ))}
                    </datalist>
                    <span class="hint">
                        For example, 8h or 30d. The minimum is one minute. You cannot change it later.
                    </span>
                </label>
                <label class="row">
                    <input
                        type="checkbox"
                        checked={isLocal}
                        onChange={(event) => setLocal(event.currentTarget.checked)}
                    />
                    Local token (valid only in {datacenter})
                </label>
            </EditForm>
        </Page>
    );
}
