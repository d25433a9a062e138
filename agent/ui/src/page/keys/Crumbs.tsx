import type { JSX } from 'preact';
import { Visible } from '../../part/Visible';
import { keyPath } from '../../route/address';
import { Link } from '../../route/router';

/** Breadcrumb links to the parent folders of a key or folder. */
export function Crumbs({ of }: { of: string }): JSX.Element {
    const names = of.replace(/\/$/, '').split('/').slice(0, -1);
    return (
        <nav class="key-crumbs" aria-label="Breadcrumbs">
            <Link to={keyPath({ action: 'folder', key: '' })}>Keys</Link>
            {names.map((name, index) => {
                const key = `${names.slice(0, index + 1).join('/')}/`;
                return (
                    <span key={key}>
                        <span aria-hidden="true"> / </span>
                        <Link to={keyPath({ action: 'folder', key })}>
                            {name === '' ? '(no name)' : <Visible text={name} />}
                        </Link>
                    </span>
                );
            })}
        </nav>
    );
}
