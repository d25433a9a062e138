import type { ComponentChildren, JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { Link } from '../route/router';
import { visible } from '../text/visible';
import { Icon } from './Icon';
import { OutageBanner } from './OutageBanner';
import './Page.css';
import { SplitCluster } from './SplitCluster';
import { Visible } from './Visible';

interface PageProps {
    /** The heading, also used in the document title. */
    readonly title: string;
    /** The path and name of the parent page. */
    readonly parent?: { readonly to: string; readonly name: string };
    /** Replaces the parent link when there are several ancestors. */
    readonly above?: ComponentChildren;
    /** Shown next to the title, such as the health status. */
    readonly beside?: ComponentChildren;
    /** Buttons on the right. */
    readonly actions?: ComponentChildren;
    /** Whether to use the full width of large screens, for pages with several columns. */
    readonly isWide?: boolean;
    readonly children: ComponentChildren;
}

/** Titles with more characters than this may be truncated, so they get a tooltip. */
const LONG = 60;

export function Page({ title, parent, above, beside, actions, isWide, children }: PageProps): JSX.Element {
    useEffect(() => {
        document.title = `${visible(title)} · Praetor`;
    }, [title]);
    return (
        <main id="main" class={isWide ? 'page page-wide' : 'page'} tabIndex={-1}>
            <OutageBanner />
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
