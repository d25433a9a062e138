import { inBrowser, onContentUpdated, type Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import { MermaidDiagram } from './MermaidDiagram';
import './style.css';

/** The sidebar is several screens long. */
function revealCurrentPage(): void {
    const sidebar = document.querySelector('.VPSidebar');
    const top = sidebar?.querySelector('.is-active')?.getBoundingClientRect().top;
    if (top !== undefined && (top < 64 || top > innerHeight - 64)) {
        sidebar?.scrollBy({ top: top - innerHeight / 2, behavior: 'instant' });
    }
}

/** The theme closes a phone's menu only when the path changes, so it would cover a link's target on the same page. */
function closeMenuAfterLink({ target }: MouseEvent): void {
    if (target instanceof Element && target.closest('.VPSidebar.open a')) {
        document.querySelector<HTMLElement>('.VPBackdrop')?.click();
    }
}

export default {
    extends: DefaultTheme,
    enhanceApp: ({ app }) => {
        app.component('MermaidDiagram', MermaidDiagram);
        if (inBrowser) {
            // The sidebar stops clicks from bubbling.
            addEventListener('click', closeMenuAfterLink, { capture: true });
        }
    },
    // The theme opens the current section only after the content has been updated.
    setup: () => onContentUpdated(() => requestAnimationFrame(revealCurrentPage)),
} satisfies Theme;
