import { join } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { pageOf, read } from './pages';

/**
 * Builds the sidebar from docs/README.md: `##` starts a section, `###` starts a group, and a table row that begins with
 * a link is a page. Only sections collapse, so every page is two clicks away. The first section starts open.
 */
export function sidebar(): DefaultTheme.SidebarItem[] {
    const sections: DefaultTheme.SidebarItem[] = [];
    let items: DefaultTheme.SidebarItem[] = [];
    for (const line of read('docs/README.md').split('\n')) {
        const [, level, title = ''] = /^(##|###) (.*)/.exec(line) ?? [];
        const [, text = '', path, anchor = ''] = /^\| \[(.+?)\]\(([^#)]+)(#[^)]*)?\)/.exec(line) ?? [];
        if (level === '##') {
            items = [];
            sections.push({ text: label(title), collapsed: sections.length > 0, items });
        } else if (level === '###') {
            items = [];
            sections.at(-1)?.items?.push({ text: label(title), items });
        } else if (path !== undefined) {
            const page = pageOf(join('docs', path)).replace(/\bindex\.md$|\.md$/, '');
            items.push({ text: label(text), link: `/${page}${anchor}` });
        }
    }
    const top = [
        { text: 'Overview', link: '/' },
        { text: 'All pages', link: '/docs/' },
    ];
    return [{ items: top }, ...sections.filter((section) => section.items?.length)];
}

/** The theme expects HTML. */
function label(markdown: string): string {
    return markdown.replaceAll('<', '&lt;').replace(/`(.+?)`/g, '<code>$1</code>');
}
