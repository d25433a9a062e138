import { dirname, join } from 'node:path';
import type { MarkdownEnv, MarkdownRenderer } from 'vitepress';
import { pageOf } from './pages';

/** Adapts VitePress to pages that are written for GitHub. */
export function renderLikeGitHub(md: MarkdownRenderer): void {
    md.disable('emoji');
    hideComments(md);
    linkToPages(md);
    labelWideTables(md);
    wrapNames(md);
    renderFences(md);
    // Vue would evaluate `{{…}}`.
    const render = md.render.bind(md);
    md.render = (source, env) => render(source, env).replaceAll('{{', '&#123;&#123;');
}

/** HTML is disabled, so that `<name>` is text. Without this rule, comments would be text too. */
function hideComments(md: MarkdownRenderer): void {
    md.block.ruler.before(
        'fence',
        'comment',
        (state, first, end, silent) => {
            const text = (line: number) => state.getLines(line, line + 1, state.blkIndent, false).trim();
            const isComment = text(first).startsWith('<!--');
            if (isComment && !silent) {
                state.line = first + 1;
                while (state.line < end && !text(state.line - 1).includes('-->')) {
                    state.line++;
                }
            }
            return isComment;
        },
        { alt: ['paragraph', 'reference', 'blockquote'] },
    );
}

function linkToPages(md: MarkdownRenderer): void {
    md.core.ruler.push('pages', ({ tokens, env }) => {
        for (const link of tokens.flatMap((token) => token.children ?? [])) {
            const [, path, anchor = ''] = /^([^#:]+)(#.*)?$/.exec(link.attrGet('href') ?? '') ?? [];
            if (path !== undefined) {
                link.attrSet('href', `/${pageOf(join(dirname((env as MarkdownEnv).relativePath), path))}${anchor}`);
            }
        }
    });
}

/** A phone has no room for sentences in four columns. Gives such cells their column's name, so that they can stack. */
function labelWideTables(md: MarkdownRenderer): void {
    md.core.ruler.push('labels', ({ tokens }) => {
        const textOf = (cell: number) => (tokens[cell + 1]?.children ?? []).map((child) => child.content).join('');
        let labels: string[] = [];
        let cells: number[] = [];
        for (const [index, { type }] of tokens.entries()) {
            if (type === 'table_open') {
                labels = [];
                cells = [];
            } else if (type === 'th_open') {
                labels.push(textOf(index));
            } else if (type === 'td_open') {
                cells.push(index);
            } else if (type === 'table_close' && labels.length >= 4 && cells.some((cell) => textOf(cell).length > 50)) {
                for (const [position, cell] of cells.entries()) {
                    tokens[cell]?.attrSet('data-label', labels[position % labels.length] ?? '');
                }
            }
        }
    });
}

/** Lets a name in a table of five or more columns wrap between its words, so that the table fits the page. */
function wrapNames(md: MarkdownRenderer): void {
    md.core.ruler.push('names', ({ tokens }) => {
        let columns = 0;
        for (const { type, children } of tokens) {
            columns = type === 'table_close' ? 0 : columns + Number(type === 'th_open');
            for (const child of children ?? []) {
                if (columns >= 5 && child.type === 'code_inline') {
                    child.meta = { wraps: true };
                }
            }
        }
    });
    const code = md.renderer.rules.code_inline;
    md.renderer.rules.code_inline = (tokens, index, ...rest) => {
        const html = code?.(tokens, index, ...rest) ?? '';
        return tokens[index]?.meta?.wraps ? html.replace(/(?<=\w[._])(?=[a-z])/gi, '<wbr>') : html;
    };
}

function renderFences(md: MarkdownRenderer): void {
    const highlight = md.renderer.rules.fence;
    md.renderer.rules.fence = (tokens, index, ...rest) => {
        const token = tokens[index];
        if (token === undefined || highlight === undefined) {
            return '';
        }
        // The words after the language are for the tests. The highlighter does not know PromQL.
        token.info = token.info.replace(/ .*/, '').replace('promql', 'text');
        return token.info === 'mermaid'
            ? `<MermaidDiagram source="${md.utils.escapeHtml(token.content)}" />`
            : highlight(tokens, index, ...rest);
    };
}
