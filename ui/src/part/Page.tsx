import type { ComponentChildren, JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { Link } from '../route/router';
import { visible } from '../text/visible';
import { Icon } from './Icon';
import './Page.css';
import { SplitCluster } from './SplitCluster';
import { Visible } from './Visible';

interface PageProps {
    /** What the page is about; also in the browser's title. */
    readonly title: string;
    /** The page above this one: its path and its name. */
    readonly parent?: { readonly to: string; readonly name: string };
    /** In the place of the parent, when there are several. */
    readonly above?: ComponentChildren;
    /** Beside the title, such as the health. */
    readonly beside?: ComponentChildren;
    /** Buttons at the right. */
    readonly actions?: ComponentChildren;
    /** Whether it uses the width of large screens: for pages with several columns. */
    readonly isWide?: boolean;
    readonly children: ComponentChildren;
}

/** A longer title may be cut, in characters: it shows whole to who points at it. */
const LONG = 60;

export function Page({ title, parent, above, beside, actions, isWide, children }: PageProps): JSX.Element {
    useEffect(() => {
        document.title = `${visible(title)} · Praetor`;
    }, [title]);
    return (
        <main id="main" class={isWide ? 'page page-wide' : 'page'} tabIndex={-1}>
            <SplitCluster />
            <header class="page-head">
                {parent && (
                    <Link to={parent.to} class="page-parent">
                        <Icon name="left" size={14} />
                        <span class="cut">
                            <Visible text={parent.name} />
                        </span>
                    </Link>
                )}
                {above}
                <div class="row">
                    <h1 class="page-title" title={title.length > LONG ? title : undefined}>
                        <Visible text={title} />
                    </h1>
                    {beside}
                    {actions && <div class="row push no-print">{actions}</div>}
                </div>
            </header>
            {children}
        </main>
    );
}
