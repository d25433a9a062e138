import type { JSX } from 'preact';
import type { Token } from '../api/acl';
import { ApiError, read } from '../api/client';
import { FormError } from '../part/FormError';
import { useSubmit } from '../part/useSubmit';
import type { LoginFormProps } from './LoginByToken';
import { showSecret } from './NewSecret';

/** Creates the cluster's ACL bootstrap token. */
export function BootstrapToken({ onEnter, children }: LoginFormProps): JSX.Element {
    const { run, error, isBusy } = useSubmit();
    const make = async () => {
        const token = await bootstrap();
        onEnter({ secret: token.SecretID, accessor: token.AccessorID, name: token.Description, byLogin: false });
        showSecret(token);
    };
    return (
        <div class="stack">
            <p>
                A cluster has no tokens when ACLs are first enabled. The bootstrap token has full access, including
                creating and deleting other tokens. It can be created only once.
            </p>
            <p>The next step shows its secret. Store the secret safely: without it, you cannot manage ACLs.</p>
            {children}
            <FormError error={error} />
            <footer class="row dialog-foot">
                <button type="button" class="button main" disabled={isBusy} onClick={() => run(make)}>
                    Create bootstrap token
                </button>
            </footer>
        </div>
    );
}

async function bootstrap(): Promise<Token> {
    try {
        return (await read<Token>('/v1/acl/bootstrap', { method: 'PUT', token: '' })).value;
    } catch (error) {
        const index = error instanceof ApiError && /no longer allowed \(reset index: (\d+)\)/.exec(error.message)?.[1];
        if (!index) {
            throw error;
        }
        throw new Error(
            'ACLs are already bootstrapped. If the bootstrap token is lost, write the number ' +
                `${index} to the file acl-bootstrap-reset in the leader’s data directory, then try again.`,
        );
    }
}
